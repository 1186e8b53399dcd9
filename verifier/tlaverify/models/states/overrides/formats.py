"""The operators of the modules Json and CSV.  They raise DataError with the line of malformed data."""

import json
import re
from collections.abc import Callable, Iterator, Mapping
from decimal import Decimal
from pathlib import Path
from typing import Any, Final

from tlaverify.kernel.sequent import Place
from tlaverify.kernel.words import plural
from tlaverify.language.syntax.limits import MAX_DEPTH, MAX_DIGITS
from tlaverify.models.evaluate.values import (
    TRUE,
    Boolean,
    Function,
    Model,
    Undecided,
    Unlisted,
    Value,
    atoms_of,
    boolean,
    function,
    to_text,
)
from tlaverify.models.states.overrides.files import DataError
from tlaverify.models.states.overrides.functions import as_entries, as_sequence
from tlaverify.models.states.overrides.run import TlcRun
from tlaverify.models.states.problems import DATA_ORDER, JSON_NUMBER, OnlyInTlc

_LINE_BREAK: Final = re.compile(r"\r\n?|\n")
_STRING_OR_NO_VALUE: Final = re.compile(r'"(?:[^"\\]|\\.)*"|(null|NaN|Infinity)')
_CONVERSION: Final = re.compile(r"%(?:(\d+)\$)?(.?)")
_MAX_DIGITS: Final = 100
"""``1e999999999`` is an integer, but too large to write out."""


def _read_once(run: TlcRun, name: str, form: object, parse: Callable[[Path, str | None], Value]) -> Value:
    file = run.files.locate(name)
    known = run.files.parsed.setdefault(file, {})
    if form not in known:
        known[form] = parse(file, run.files.read(file))
    if (file, form) not in run.ranked:  # TLC orders strings as it first reads them
        run.ranked[file, form] = run.order.extend(
            atom for atom in atoms_of(known[form]) if isinstance(atom, str)
        )
        if sum(run.ranked.values()) > 1:
            run.departures[DATA_ORDER] = None
    return known[form]


def _lines(file: Path, text: str) -> Iterator[tuple[str, Place]]:
    lines = _LINE_BREAK.split(text)
    if not lines[-1]:
        lines.pop()
    for number, line in enumerate(lines, 1):
        yield line, Place(str(file), number, 1, number, len(line) + 1)


def _require_text(file: Path, text: str | None) -> str:
    if text is None:
        raise DataError(f"there is no file {file}", "a relative name starts at the folder of the module")
    return text


def read_json(run: TlcRun, name: str) -> Value:
    """``JsonDeserialize``."""
    return _read_once(run, name, "json", lambda file, text: _parse(run, _require_text(file, text), file, 1))


def read_json_lines(run: TlcRun, name: str) -> Value:
    """``ndJsonDeserialize``: a sequence with the value of each line that is not blank."""

    def parse(file: Path, text: str | None) -> Value:
        entries = []
        for line, place in _lines(file, _require_text(file, text)):
            if line.strip():
                entries.append(entry := _parse(run, line, file, place.line))
                run.files.lines[id(entry)] = entry, place
        return tuple(entries)

    return _read_once(run, name, "ndjson", parse)


def _parse(run: TlcRun, text: str, file: Path, first_line: int) -> Value:
    def refuse(reason: str, hint: str, offset: int) -> DataError:
        line, column = first_line + text.count("\n", 0, offset), offset - text.rfind("\n", 0, offset)
        place = Place(str(file), line, column, line, column + 1)
        return DataError(f"line {line} of {file.name} {reason}", hint, place)

    try:
        return _from_json(run, json.loads(text, parse_float=Decimal))
    except json.JSONDecodeError as error:
        raise refuse(f"is not JSON: {error.msg.lower()}", "fix or remove the line", error.pos) from None
    except ValueError:
        at = next((match.start() for match in re.finditer(rf"\d{{{MAX_DIGITS + 1}}}", text)), 0)
        raise refuse(f"has a number of more than {MAX_DIGITS} digits", "write it as a string", at) from None
    except RecursionError:
        raise refuse("is nested too deeply", f"{MAX_DEPTH} levels are always read", 0) from None
    except TypeError:
        found = next(match for match in _STRING_OR_NO_VALUE.finditer(text) if match[1])
        raise refuse(f"has {found[1]}, which is no TLA+ value", "leave it out", found.start()) from None


def _from_json(run: TlcRun, data: object) -> Value:
    """Raises TypeError for null, NaN and Infinity."""
    if isinstance(data, str):
        return data
    if isinstance(data, bool):
        return boolean(data)
    if isinstance(data, list):
        return tuple([_from_json(run, item) for item in data])
    if isinstance(data, dict):
        return function({key: _from_json(run, item) for key, item in data.items()})
    if not isinstance(data, int | Decimal):
        raise TypeError
    if isinstance(data, Decimal) and (data.adjusted() > _MAX_DIGITS or data != data.to_integral_value()):
        # Logs often have a time that no step reads.  A model value equals no integer, and has no sum.
        run.departures[JSON_NUMBER] = None
        return Model(str(data.normalize()))
    if not -(2**31) <= data < 2**31:
        run.departures[JSON_NUMBER] = None
    return int(data)


def _to_json(run: TlcRun, value: Value, compared: bool) -> Any:
    if isinstance(value, Boolean):
        return value.value
    if isinstance(value, Model):
        return value.name
    if isinstance(value, frozenset):
        value = run.order.sorted(value)
    if isinstance(value, tuple):
        return [_to_json(run, item, compared) for item in value]
    if not isinstance(value, Function):
        return value
    if compared and len(value) > 1:
        run.note_ambiguous_text(value)
    name = run.to_string if compared else to_text
    return {
        key if isinstance(key, str) else name(key): _to_json(run, value[key], compared)
        for key in run.order.sorted(frozenset(value))
    }


def json_text(run: TlcRun, value: Value, compared: bool = True) -> str:
    """``ToJson``.  ``compared`` says whether a verdict can depend on the order of the fields."""
    return json.dumps(_to_json(run, value, compared), ensure_ascii=False, separators=(",", ":"))


def json_array(run: TlcRun, value: Value) -> str:
    if not isinstance(value, tuple | frozenset):
        raise Undecided(f"{to_text(value)} is neither a sequence nor a set")
    return json_text(run, value)


def json_object(run: TlcRun, value: Value) -> str:
    if not isinstance(value, Function):  # for a sequence, TLC's text depends on how it was built
        raise Unlisted(f"ToJsonObject is not supported for {to_text(value)}")
    return json_text(run, value)


def _write(run: TlcRun, name: str, find: Callable[[], str], append: bool) -> bool:
    """The result is TRUE whatever is written."""
    try:
        text = find()
    except OnlyInTlc:
        text = None
    if run.like_tlc:
        run.files.write(name, text, append=append)
    return True


def write_json(run: TlcRun, name: str, value: Callable[[], Value]) -> bool:
    return _write(run, name, lambda: json_text(run, value(), compared=False), append=False)


def write_json_lines(run: TlcRun, name: str, entries: Callable[[], Value]) -> bool:
    def find() -> str:
        return "".join(json_text(run, entry, compared=False) + "\n" for entry in as_sequence(entries()))

    return _write(run, name, find, append=False)


def read_csv(run: TlcRun, columns: tuple[Value, ...], delimiter: str, name: str) -> Value:
    """``CSVRead``.  As in TLC, the delimiter is a regular expression, and quotes protect nothing."""
    try:
        pattern = re.compile(delimiter)
    except re.error:
        pattern = None
    if pattern is None or pattern.match("") or pattern.groups:
        reason = f"the delimiter {to_text(delimiter)} does not work as a regular expression"
        raise DataError(reason, 'put a special character in brackets, as in "[|]"')

    def parse(file: Path, text: str | None) -> Value:
        if text is None:
            run.departures[f"there is no file {name}, so CSVRead gives no rows"] = None
        rows = []
        for line, place in _lines(file, text or ""):
            fields = pattern.split(line)
            while line and fields and not fields[-1]:
                fields.pop()
            if len(fields) != len(columns):
                counts = f"{plural(len(fields), 'field')}, not {len(columns)}"
                reason = f"line {place.line} of {file.name} has {counts}"
                raise DataError(
                    reason, "quotes protect nothing, and an empty last field does not count", place
                )
            rows.append(row := function(zip(columns, fields, strict=True)))
            run.files.lines[id(row)] = row, place
        if len(rows) > 1 and run.order.sorted(frozenset(columns)) != columns:
            run.departures[f"TLC may swap the columns of {name}, because it sorts their names"] = None
        return tuple(rows)

    return _read_once(run, name, (columns, delimiter), parse)


def count_rows(run: TlcRun, name: str) -> int:
    """``CSVRecords``."""
    file = run.files.locate(name)
    return sum(1 for _ in _lines(file, run.files.read(file) or ""))


def write_row(run: TlcRun, template: str, values: Callable[[], Value], name: str) -> bool:
    """``CSVWrite``.  The template has Java's ``%s`` or ``%1$s``."""
    return _write(run, name, lambda: _format_row(template, as_sequence(values())), append=True)


def _format_row(template: str, values: tuple[Value, ...]) -> str:
    positions = iter(range(1, len(values) + 1))

    def convert(match: re.Match[str]) -> str:
        if match[2] in ("%", "n"):
            return "%" if match[2] == "%" else "\n"
        position = int(match[1]) if match[1] else next(positions, 0)
        if match[2] != "s" or not 0 < position <= len(values):
            raise Unlisted(f"CSVWrite cannot fill in {match[0]}")
        return to_text(values[position - 1])

    return _CONVERSION.sub(convert, template) + "\n"


def write_record(run: TlcRun, record: Callable[[], Value], delimiter: str, header: Value, name: str) -> bool:
    """``CSVWriteRecord``."""
    return _write(
        run, name, lambda: _format_record(run, as_entries(record()), delimiter, header), append=True
    )


def _format_record(run: TlcRun, record: Mapping[Value, Value], delimiter: str, header: Value) -> str:
    fields = run.order.sorted(frozenset(record))
    text = delimiter.join(to_text(record[field]) for field in fields) + "\n"
    if header is TRUE:
        text = delimiter.join(map(str, fields)) + "\n" + text
    return text
