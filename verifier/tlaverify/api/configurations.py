"""Find the TLC configurations that a command is about."""

from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from tlaverify.check.session.selection.find_modules import find_modules
from tlaverify.check.session.selection.folders import Folders, is_inside
from tlaverify.check.session.selection.selectors import IdSelector, PathSelector, parse_selector
from tlaverify.check.session.usage import UsageProblem
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.escapes import quote_path
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.files import expand_pattern, named_path
from tlaverify.models.states.tlc.find import (
    configurations_in,
    configurations_of,
    is_guessed,
    is_model,
    load_configuration,
    module_of,
    own_configurations,
)
from tlaverify.models.states.tlc.record import NO_OVERRIDES, ModelRecord


def configurations(texts: Sequence[str], folders: Folders, skipped: Sequence[Path]) -> dict[Path, Path]:
    """The TLC configurations in the paths, or else in the configured ones, by ``named_path``.

    skipped  the configurations, or folders with them, to leave out.
    """
    paths = [*map(Path, texts)] or folders.paths or (Path(),)
    found: dict[Path, Path] = {}
    for path in paths:
        if path.is_dir():
            own = configurations_in(path)
        else:
            own = [path] if path.suffix == ".cfg" else list(configurations_of(path))
        found.update((named_path(c), c) for c in own if is_model(c) and not is_inside(c, skipped))
    return found


def selected_models(texts: Sequence[str], folders: Folders, skipped: Sequence[Path]) -> dict[str, list[Path]]:
    """For each selector of ``verify check``, its TLC configurations.  Without selectors, the key is "".

    A configuration that is named is selected even if it is skipped or missing, so that it cannot pass
    unread.  A theorem or step selects no model, and neither does a file in which its id is looked up.
    """
    if not texts:
        return {"": [*configurations((), folders, skipped).values()]}
    has_ids = any(isinstance(parse_selector(t), IdSelector) and not is_configuration(t) for t in texts)
    found: dict[str, list[Path]] = {}
    for text in texts:
        paths = expand_pattern(text)
        if is_configuration(text):
            found[text] = [Path(path) for path in paths or [text]]
        elif isinstance(parse_selector(text), PathSelector) and not (has_ids and Path(text).is_file()):
            found[text] = [*configurations(paths, folders, skipped).values()] if paths else []
        else:
            modules = _modules_named(text, texts, folders)
            found[text] = [*configurations(modules, folders, skipped).values()] if modules else []
    return found


def named_modules(texts: Sequence[str], folders: Folders) -> list[str]:
    """The module files and folders that the selectors name as a whole."""
    found: list[str] = []
    for text in texts:
        if not is_configuration(text):
            is_path = isinstance(parse_selector(text), PathSelector)
            found += expand_pattern(text) if is_path else _modules_named(text, texts, folders)
    return found


def pair_module(config: Path, texts: Sequence[str]) -> Path | None:
    """The module of ``Spec.tla Other.cfg`` on a command line, unless that configuration has its own."""
    modules = [Path(text) for text in texts if text.endswith(".tla")]
    is_named = any(Path(path) == config for text in texts for path in expand_pattern(text))
    if len(modules) == 1 and is_named and is_guessed(config) and module_of(config, modules[0]) == modules[0]:
        return modules[0]
    return None


def selected_records(
    texts: Sequence[str], folders: Folders, skipped: Sequence[Path], flags: ModelRecord
) -> dict[str, list[ModelRecord]]:
    """Like ``selected_models``, with all that the command line says of each model.  Raises UsageProblem."""
    if flags.config is not None:
        modules = named_modules(texts, folders) or [text for text in texts if text.endswith(".tla")]
        if texts and (len(texts) > 1 or len(modules) != 1 or Path(modules[0]).is_dir()):
            raise UsageProblem(
                "--config needs a single module", f"verify check Spec.tla --config {quote_path(flags.config)}"
            )
        return {texts[0]: [replace(flags, module=Path(modules[0]))]} if texts else {"": [flags]}
    found = selected_models(texts, folders, skipped)
    for text in texts if flags.needs_no_guess else ():
        # The flags say what to check, so no other file may change that because its name is similar.
        named = [*map(Path, named_modules([text], folders))]
        if named and not any(path.is_dir() for path in named):
            own = [config for module in named for config in own_configurations(module) or [module]]
            found[text] = [config for config in own if config in found[text] or config in named]
        elif named and (guessed := [config for config in found[text] if is_guessed(config)]):
            message = f"the module of {guessed[0]} is only a guess, and the flags name all that is checked"
            raise UsageProblem(message, f"name a module instead of {text}")
    if flags != NO_OVERRIDES and len(texts) == 1 and texts[0].endswith(".tla") and not found[texts[0]]:
        files = expand_pattern(texts[0])
        if not configurations(files, folders, ()):  # the flags alone describe the model
            found[texts[0]] = [*map(Path, files)]
    return {
        text: [replace(flags, config=config, module=pair_module(config, texts)) for config in own]
        for text, own in found.items()
    }


def is_configuration(selector: str) -> bool:
    return selector.endswith(".cfg") and not Path(selector).is_dir()


def _modules_named(text: str, texts: Sequence[str], folders: Folders) -> list[str]:
    """The files of the modules that an id selects as a whole.  The other selectors decide where to look."""
    selector = parse_selector(text)
    if not isinstance(selector, IdSelector) or "!" in text:
        return []
    files = find_modules([parse_selector(t) for t in texts if not is_configuration(t)], folders).files
    return [str(file.path) for file in files if selector.names_module(file.path.stem)]


def configured_checks(file: Path, configuration: Path | None, *sections: str) -> list[str]:
    """The invariants of the module's configuration, and the names in more ``sections``; else the file.

    That is what a question about a TLC model asks for, even if its module cannot be read.
    """
    with suppress(DiagnosticError, OSError):
        if found := configuration or next(configurations_of(file), None):
            read = load_configuration(found)[0]
            return [name for part in ("invariants", *sections) for name in read.named(part)] or [str(file)]
    return [str(file)]
