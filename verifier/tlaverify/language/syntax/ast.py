"""The abstract syntax of TLA+2 modules and proofs, independent of the parser.

Every node has the span of its text.  Names have their canonical ASCII spelling (``\\in``, ``/\\``, ``<=>``,
``\\cup`` ...), whatever spelling or Unicode symbol the text uses.  Comments are gone.  Parentheses remain as
nodes, because they affect how operators may be combined.

Source: L. Lamport, "Specifying Systems", part IV, and "TLA+2: A Preliminary Guide" for proofs, labels and
subexpression names.
"""

from typing import Final

from msgspec import Struct

from tlaverify.kernel.diagnostic import Diagnostic


class Span(Struct, frozen=True, order=True):
    """A range of text: lines and columns count from 1, columns in characters; the end is exclusive."""

    line: int
    column: int
    end_line: int
    end_column: int


NOWHERE = Span(0, 0, 0, 0)


_NOT_COMPARED: Final = ("span", "name_spans", "problems")


class Node(Struct, frozen=True, kw_only=True):
    """The base class of all nodes.  Equality ignores spans."""

    span: Span = NOWHERE

    def list_parts(self) -> tuple[object, ...]:
        """The values of the fields, in their order, without the spans."""
        return tuple([getattr(self, name) for name in self.__struct_fields__ if name not in _NOT_COMPARED])

    def __eq__(self, other: object) -> bool:
        return type(other) is type(self) and self.list_parts() == other.list_parts()

    def __ne__(self, other: object) -> bool:  # a Struct has its own, which compares all fields
        return not self == other

    def __hash__(self) -> int:
        return hash(self.list_parts())

    def __repr__(self) -> str:
        names = (name for name in self.__struct_fields__ if name not in _NOT_COMPARED)
        return f"{type(self).__name__}({', '.join(f'{name}={getattr(self, name)!r}' for name in names)})"


class Name(Node, frozen=True):
    """One component ``op(args)`` of a path.

    ``name`` is an identifier, an operator in canonical spelling (unary minus is ``-.``), or a step reference
    such as ``<1>2``.  The parser has already replaced ``<*>`` and ``<+>`` by their levels.
    """

    name: str
    args: tuple[Expr, ...] = ()


class Select(Node, frozen=True):
    """A component of a subexpression path: ``!1``, ``!<<``, ``!>>``, ``!@``, ``!:``."""

    what: str


class Args(Node, frozen=True):
    """A component ``!(e1, ..., en)`` of a subexpression path: instantiates bound variables."""

    args: tuple[Expr, ...]


class OpApp(Node, frozen=True):
    """Operator application or reference: ``x``, ``a + b``, ``Op(e)``, ``I!Op(e)``, ``Op(a)!(m)!1``.

    Prefix, infix and postfix operators, user-defined or built in, are
    applications of one component whose name is the operator.  Among the built-in
    names: ``/\\ \\/ ~ => <=> = # \\in \\notin ' [] <> ~> -+-> \\cdot ENABLED UNCHANGED
    DOMAIN SUBSET UNION \\cup \\cap \\ \\subseteq TRUE FALSE BOOLEAN STRING``.
    """

    path: tuple[Name | Select | Args, ...]


class NumberLiteral(Node, frozen=True):
    value: int


class DecimalLiteral(Node, frozen=True):
    text: str


class StringLiteral(Node, frozen=True):
    """A string literal; ``value`` is unescaped and unquoted."""

    value: str


class Paren(Node, frozen=True):
    body: Expr


class Junction(Node, frozen=True):
    """A bulleted list; ``op`` is ``/\\`` or ``\\/``."""

    op: str
    items: tuple[Expr, ...]


class BindGroup(Node, frozen=True):
    """``x, y \\in S`` (``tupled`` false), ``<<x, y>> \\in S`` (true), or unbounded (``domain`` None)."""

    names: tuple[str, ...]
    domain: Expr | None
    tupled: bool = False
    name_spans: tuple[Span, ...] = ()


class Quant(Node, frozen=True):
    """``kind`` is ``\\A``, ``\\E``, ``\\AA`` or ``\\EE``."""

    kind: str
    binds: tuple[BindGroup, ...]
    body: Expr


class Choose(Node, frozen=True):
    bind: BindGroup
    body: Expr


class SetEnum(Node, frozen=True):
    items: tuple[Expr, ...]


class SetFilter(Node, frozen=True):
    """``{x \\in S : P}``."""

    bind: BindGroup
    body: Expr


class SetMap(Node, frozen=True):
    """``{e : x \\in S, ...}``."""

    body: Expr
    binds: tuple[BindGroup, ...]


class FnCons(Node, frozen=True):
    """``[x \\in S, ... |-> e]``."""

    binds: tuple[BindGroup, ...]
    body: Expr


class FnApp(Node, frozen=True):
    """``f[e1, ..., en]``."""

    fn: Expr
    args: tuple[Expr, ...]


class FnSet(Node, frozen=True):
    """``[S -> T]``."""

    domain: Expr
    codomain: Expr


class RecCons(Node, frozen=True):
    """``[f |-> e, ...]``."""

    fields: tuple[tuple[str, Expr], ...]


class RecSet(Node, frozen=True):
    """``[f : S, ...]``."""

    fields: tuple[tuple[str, Expr], ...]


class Field(Node, frozen=True):
    """``e.f``."""

    record: Expr
    name: str


class Tuple(Node, frozen=True):
    items: tuple[Expr, ...]


class Times(Node, frozen=True):
    """``S1 \\X S2 \\X ...`` (one node for the whole unparenthesised product)."""

    factors: tuple[Expr, ...]


class Update(Node, frozen=True):
    """``![e1]...!.f = value``: each path element is the tuple of arguments in brackets, or a field name."""

    path: tuple[tuple[Expr, ...] | str, ...]
    value: Expr


class Except(Node, frozen=True):
    fn: Expr
    updates: tuple[Update, ...]


class At(Node, frozen=True):
    """``@`` in an EXCEPT value (or in a proof step: the previous right-hand side)."""


class If(Node, frozen=True):
    test: Expr
    then: Expr
    other: Expr


class Case(Node, frozen=True):
    """``CASE p1 -> e1 [] ... [] OTHER -> e``."""

    arms: tuple[tuple[Expr, Expr], ...]
    other: Expr | None


class LetIn(Node, frozen=True):
    units: tuple[Unit, ...]
    body: Expr


class Arity(Node, frozen=True):
    """A declared or formal operator: ``x`` has arity 0, ``F(_, _)`` arity 2."""

    name: str
    arity: int = 0


class LambdaExpr(Node, frozen=True):
    params: tuple[Arity, ...]
    body: Expr


class Box(Node, frozen=True):
    """``[A]_v``."""

    action: Expr
    sub: Expr


class Angle(Node, frozen=True):
    """``<<A>>_v``."""

    action: Expr
    sub: Expr


class Fairness(Node, frozen=True):
    """``WF_v(A)`` or ``SF_v(A)``; ``kind`` is ``WF_`` or ``SF_``."""

    kind: str
    sub: Expr
    action: Expr


class Label(Node, frozen=True):
    """``lab(x, y) :: e``."""

    name: str
    params: tuple[str, ...]
    body: Expr | AssumeProve


class NewDecl(Node, frozen=True):
    """``NEW CONSTANT x \\in S``: ``kind`` is CONSTANT, VARIABLE, STATE, ACTION or TEMPORAL."""

    kind: str
    op: Arity
    domain: Expr | None = None


class AssumeProve(Node, frozen=True):
    """``ASSUME a1, ... PROVE g``; ``boxed`` for the ``[]ASSUME ... []PROVE`` form."""

    assumes: tuple[NewDecl | Expr | AssumeProve, ...]
    prove: Expr
    boxed: bool = False


Expr = (
    OpApp
    | NumberLiteral
    | DecimalLiteral
    | StringLiteral
    | Paren
    | Junction
    | Quant
    | Choose
    | SetEnum
    | SetFilter
    | SetMap
    | FnCons
    | FnApp
    | FnSet
    | RecCons
    | RecSet
    | Field
    | Tuple
    | Times
    | Except
    | At
    | If
    | Case
    | LetIn
    | LambdaExpr
    | Box
    | Angle
    | Fairness
    | Label
    | AssumeProve
)


class ConstantDecl(Node, frozen=True):
    ops: tuple[Arity, ...]


class VariableDecl(Node, frozen=True):
    names: tuple[Arity, ...]


class RecursiveDecl(Node, frozen=True):
    ops: tuple[Arity, ...]


class OpDef(Node, frozen=True):
    """``Op(a, F(_)) == e``.

    ``pragma`` holds the text inside a ``(*{ ... }*)`` comment that follows the
    body, if any (the form in which TLAPS's backends are declared).
    """

    name: str
    params: tuple[Arity, ...]
    body: Expr
    local: bool = False
    pragma: str | None = None


class FnDef(Node, frozen=True):
    """``f[x \\in S, ...] == e``."""

    name: str
    binds: tuple[BindGroup, ...]
    body: Expr
    local: bool = False


class Substitution(Node, frozen=True):
    """``name <- value``; the value may name an operator (an OpApp without arguments, or a LambdaExpr)."""

    name: str
    value: Expr


class InstanceDef(Node, frozen=True):
    """``I(x) == INSTANCE M WITH ...``; ``name`` is None for a plain ``INSTANCE M WITH ...``."""

    name: str | None
    params: tuple[Arity, ...]
    module: str
    substitutions: tuple[Substitution, ...]
    local: bool = False


class Assumption(Node, frozen=True):
    """ASSUME, ASSUMPTION or AXIOM."""

    keyword: str
    name: str | None
    body: Expr


class Theorem(Node, frozen=True):
    """THEOREM, LEMMA, PROPOSITION or COROLLARY; ``proof`` is None if the text has none."""

    keyword: str
    name: str | None
    statement: Expr | AssumeProve
    proof: Proof | None


class RefusedTheorem(Node, frozen=True):
    """A theorem whose statement has a syntax error (see ``recover``): only its name is known."""

    keyword: str
    name: str | None


class Separator(Node, frozen=True):
    """``----``."""


class Module(Node, frozen=True):
    """``problems`` are the errors in theorems that could not be read (see ``recover``).

    ``translated`` says that some units are not in the text: they come from its PlusCal algorithm.
    """

    name: str
    extends: tuple[tuple[str, Span], ...]
    units: tuple[Unit, ...]
    problems: tuple[Diagnostic, ...] = ()
    translated: bool = False


class OmittedProof(Node, frozen=True):
    pass


class Unreadable(OmittedProof, frozen=True):
    """A proof with a syntax error (see ``recover``)."""


class Obvious(Node, frozen=True):
    pass


class By(Node, frozen=True):
    """``BY [ONLY] facts DEF defs``.

    A fact is an expression (a step or theorem name is an OpApp) or ``MODULE M`` (an OpApp whose only name is
    ``MODULE M``).  A definition is an OpApp without arguments, also for an operator symbol such as ``\\ll``
    or ``I!\\ll``.
    """

    facts: tuple[Expr, ...]
    defs: tuple[OpApp, ...]
    only: bool = False


class Steps(Node, frozen=True):
    steps: tuple[Step, ...]


Proof = OmittedProof | Obvious | By | Steps


class StepId(Node, frozen=True):
    """``<2>3.``: level 2, label ``3``; the label is None for an unnamed step (``<2>``, ``<2>.``)."""

    level: int
    label: str | None

    @property
    def text(self) -> str:
        """The step's name in a citation, ``<2>3``."""
        return f"<{self.level}>{self.label or ''}"


class Assertion(Node, frozen=True):
    statement: Expr | AssumeProve


class Suffices(Node, frozen=True):
    statement: Expr | AssumeProve


class CaseStep(Node, frozen=True):
    condition: Expr


class Pick(Node, frozen=True):
    binds: tuple[BindGroup, ...]
    body: Expr


class Take(Node, frozen=True):
    binds: tuple[BindGroup, ...]


class Witness(Node, frozen=True):
    exprs: tuple[Expr, ...]


class Have(Node, frozen=True):
    formula: Expr


class Define(Node, frozen=True):
    units: tuple[Unit, ...]


class UseHide(Node, frozen=True):
    """``USE``/``HIDE [ONLY] facts DEF defs``, at module level or as a step."""

    hide: bool
    facts: tuple[Expr, ...]
    defs: tuple[OpApp, ...]
    only: bool = False


class Qed(Node, frozen=True):
    pass


StepBody = (
    Assertion | Suffices | CaseStep | Pick | Take | Witness | Have | Define | UseHide | InstanceDef | Qed
)


class Step(Node, frozen=True):
    """One proof step; ``proof`` is None if the text has none, and for steps that need none."""

    id: StepId
    body: StepBody
    proof: Proof | None


Unit = (
    ConstantDecl
    | VariableDecl
    | RecursiveDecl
    | OpDef
    | FnDef
    | InstanceDef
    | Assumption
    | Theorem
    | RefusedTheorem
    | UseHide
    | Separator
    | Module
)
