"""Finds the origins of a model's columns with SQLGlot.

Personal-data labels follow these origins. A column therefore derives from all inputs, unless every
construct on its way is understood.
"""

import re
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import sqlglot
from runink_dbt_plan import Plan, Table, materialization, table
from sqlglot import exp
from sqlglot.optimizer.normalize_identifiers import normalize_identifiers
from sqlglot.optimizer.qualify import qualify
from sqlglot.optimizer.scope import Scope, build_scope, traverse_scope
from sqlglot.schema import MappingSchema

DIALECTS = {"sqlserver": "tsql", "synapse": "tsql", "mariadb": "mysql"}

# A custom materialization or a hook may write anything.
TRACED = ("table", "view", "materialized_view", "incremental", "snapshot", "test")
HARMLESS_HOOK = re.compile(r"(?is)\s*(grant|revoke|analyze|create\s+(unique\s+)?index)\s[^;]*;?\s*")

# PostgreSQL's functions that SQLGlot does not know. Any other may read tables.
PURE = re.compile(r"(?i)age|btrim|make_date|to_jsonb?|jsonb?_(agg|build_(object|array))")

# The tables that some names can mean, either together or through the search path.
NAMED_TABLES = """
select nspname, relname from pg_class c join pg_namespace n on n.oid = relnamespace
where relkind in ('r', 'p', 'v', 'm', 'f') and relname in ({0})
and (nspname in ({0}) or pg_table_is_visible(c.oid)) order by 1, 2
"""

# A table, one of its columns, and whether the values are unchanged.
Origin = tuple[Table, str, bool]


class UntracedError(Exception):
    pass


@contextmanager
def untraced_on_error(node: Any) -> Iterator[None]:
    try:
        yield
    except Exception as error:  # noqa: BLE001 - the model is built, whatever fails here
        print(f"The columns of {node.name} cannot be traced: {error}", file=sys.stderr)


class Query:
    """A query whose tables have their full names."""

    def __init__(self, sql: str, dialect: str, database: str) -> None:
        self.dialect = dialect
        (statement,) = [it for it in sqlglot.parse(sql, read=dialect) if it]
        self.tree = normalize_identifiers(statement, dialect=dialect)
        self.tables: list[Table] = []
        self.columns: dict[Table, list[str]] = {}
        self.known: dict[tuple[int, int], set[Origin]] = {}
        for scope in traverse_scope(self.tree):
            for it in scope.sources.values():
                if isinstance(it, exp.Table) and isinstance(it.this, exp.Identifier):
                    if it.db and database and not it.catalog:
                        it.set("catalog", exp.to_identifier(database, quoted=True))
                    self.tables.append((it.catalog or database, it.db, it.name))

    def origins(self, columns: dict[Table, list[str]]) -> dict[str, set[Origin]]:
        """Returns the result columns that can be traced, given the columns of the tables."""
        if not all(columns.values()) or self.depends_on_order() or self.has_namesakes():
            return {}
        self.columns = columns
        nested: dict[str, Any] = {}
        for name, names in columns.items():
            level = nested
            for key in filter(None, name):
                level = level.setdefault(key, {})
            level.update(dict.fromkeys(names, "unknown"))
        schema = MappingSchema(nested, dialect=self.dialect, normalize=False)
        # In PostgreSQL, a name in the select list never refers to an alias of the same list.
        tree = qualify(
            self.tree,
            dialect=self.dialect,
            schema=schema,
            expand_alias_refs=False,
            validate_qualify_columns=False,
            quote_identifiers=False,
        )
        scope = build_scope(tree)
        found = {}
        for name in tree.named_selects:
            try:
                found[name] = self.named(scope, name)
            except UntracedError:
                continue
        return found

    def has_namesakes(self) -> bool:
        """SQLGlot confuses the tables of one query that differ only in their schemas."""
        return any(
            len({it.alias_or_name for it in scope.tables}) < len(scope.tables)
            for scope in traverse_scope(self.tree)
        )

    def depends_on_order(self) -> bool:
        """SQLGlot expands the asterisk of a join in another order than the database."""
        positional = self.tree.find(exp.SetOperation) or any(
            it.columns for it in self.tree.find_all(exp.TableAlias)
        )
        return bool(positional) and any(
            it.is_star
            for it in self.tree.find_all(exp.Select)
            if it.args.get("joins") or (it.args.get("from_") or it).find(exp.Join)
        )

    def named(self, source: Any, name: str) -> set[Origin]:
        if isinstance(source, exp.Table):
            key = (source.catalog, source.db, source.name)
            if source.alias_column_names or name not in self.columns.get(key, []):
                raise UntracedError
            return {(key, name, True)}
        if not isinstance(source, Scope) or not isinstance(source.expression, exp.Query):
            raise UntracedError
        names = [it.alias_or_name for it in source.expression.selects]
        if names.count(name) != 1 or names[: len(source.outer_columns)] != source.outer_columns:
            raise UntracedError
        return self.at(source, names.index(name))

    def at(self, scope: Any, position: int) -> set[Origin]:
        key = (id(scope), position)
        if key not in self.known:
            self.known[key] = self.resolve(scope, position)
        return self.known[key]

    def resolve(self, scope: Any, position: int) -> set[Origin]:
        query = scope.expression
        enclosing = query.find_ancestor(exp.With)
        if (enclosing and enclosing.recursive) or query.is_star or scope.pivots:
            raise UntracedError
        if scope.union_scopes and not query.args.get("by_name"):
            return {it for branch in scope.union_scopes for it in self.at(branch, position)}
        if not isinstance(query, exp.Select):
            raise UntracedError
        value = query.selects[position].unalias()
        found = set()
        for it in value.walk():
            whole_row = isinstance(it, exp.Star) and not isinstance(it.parent, exp.Count)
            if whole_row or isinstance(it, (exp.Query, exp.TableColumn, exp.Columns, exp.Dot)):
                raise UntracedError
            if isinstance(it, exp.Anonymous) and not PURE.fullmatch(it.name):
                raise UntracedError
            if isinstance(it, exp.Column):
                found |= self.named(scope.sources.get(it.table), it.name)
            elif isinstance(it, exp.Identifier) and not isinstance(it.parent, exp.Column):
                raise UntracedError
        return {(*it[:2], it[2] and isinstance(value, exp.Column)) for it in found}


class Tracer:
    def __init__(self, adapter: Any, plan: Plan, database: str) -> None:
        self.adapter = adapter
        self.plan = plan
        self.database = database
        self.known: dict[Table, list[str]] = {}
        self.queries: dict[str, Query | None] = {}
        self.resolved: dict[str, list[Table]] = {}

    def columns(self, name: Table) -> list[str]:
        if name not in self.known:
            relation = self.adapter.Relation.create(name[0] or None, name[1], name[2])
            found = self.adapter.get_columns_in_relation(relation) if name[1] else []
            self.known[name] = [it.name for it in found]
        return self.known[name]

    def query(self, node: Any) -> Query | None:
        if node.unique_id not in self.queries:
            self.queries[node.unique_id] = None
            if getattr(node, "compiled_code", None) and node.language == "sql":
                dialect = DIALECTS.get(self.plan.adapter, self.plan.adapter)
                with untraced_on_error(node):
                    self.queries[node.unique_id] = Query(node.compiled_code, dialect, self.database)
        return self.queries[node.unique_id]

    def inputs(self, node: Any) -> list[Table]:
        """Includes the tables that a query names without ref or source."""
        if node.unique_id not in self.resolved:
            self.resolved[node.unique_id] = self.named_tables(node)
        tables = self.plan.inputs(node) + self.resolved[node.unique_id]
        return [it for it in dict.fromkeys(tables) if it != table(node)]

    def named_tables(self, node: Any) -> list[Table]:
        """Asks PostgreSQL about the names without a schema, and all words of unparsed code."""
        query = self.query(node)
        tables = query.tables if query else []
        code = "" if query else getattr(node, "compiled_code", None) or ""
        names = {it[2] for it in tables if not it[1]}
        names.update(re.findall(r"[\w$]+", f"{code} {code.lower()}"))
        if not names or self.plan.adapter != "postgres":
            return tables
        literals = ", ".join(exp.Literal.string(it).sql("postgres") for it in sorted(names))
        with self.adapter.connection_named("runink"):
            _, rows = self.adapter.execute(NAMED_TABLES.format(literals), fetch=True)
        found = [(self.database, str(schema), str(name)) for schema, name in rows]
        return [it for it in tables if it[1] or it[2] not in {own[2] for own in found}] + found

    def trace(self, node: Any) -> dict[str, list[dict[str, Any]]]:
        """Returns the origins of each column that the node's table has."""
        inputs = self.inputs(node)
        query = self.queries.pop(node.unique_id)
        # The copy that executes a batch lacks some hooks.
        config = self.plan.nodes[node.unique_id].config
        hooks = getattr(config, "pre_hook", []) + getattr(config, "post_hook", [])
        harmless = all(HARMLESS_HOOK.fullmatch(it.sql) for it in hooks)
        names: list[str] = []
        traced: dict[str, set[Origin]] = {}
        with untraced_on_error(node):
            names = self.columns(table(node))
            if query and harmless and materialization(node) in TRACED:
                traced = query.origins({it: self.columns(it) for it in query.tables})
        anything = {(it, "*", False) for it in inputs}
        columns = {}
        for name in names:
            origins = traced.get(name, anything)
            columns[name] = [
                {"input": inputs.index(source), "column": column, "copied": copied}
                for source, column, copied in sorted(
                    origins if all(it[0] in inputs for it in origins) else anything
                )
            ]
        return columns
