"""Describes the nodes of a dbt manifest, and decides which of them an attempt executes."""

import hashlib
import json
from collections.abc import Iterable
from typing import Any

CHECKS = ("test", "unit_test", "source")
KINDS = {"unit_test": "unit test", "source": "freshness", "operation": "hook"}

# A materialized view is only refreshed, so it can retain an earlier definition.
REPLACED = ("table", "view", "seed")
REBUILT_FOR_TESTS = ("table", "view", "materialized_view")

# The database, the schema and the name. The first two may be empty.
Table = tuple[str, str, str]


def digest(*values: Any) -> str:
    return hashlib.sha256(json.dumps(values, default=str).encode()).hexdigest()[:16]


def materialization(node: Any) -> str:
    return getattr(node.config, "materialized", "")


def table(node: Any) -> Table:
    return node.database or "", node.schema, node.identifier


def writes(node: Any) -> bool:
    if node.resource_type == "test":
        return bool(node.should_store_failures)
    return node.resource_type in ("model", "seed", "snapshot")


class Plan:
    """The selected nodes, without ephemeral models and others that execute nothing."""

    def __init__(
        self, manifest: Any, config: Any, selected: Iterable[str], request: dict[str, Any]
    ) -> None:
        self.manifest = manifest
        self.earlier: dict[str, dict[str, str]] = request["earlier"]
        self.nodes: dict[str, Any] = {
            **manifest.nodes,
            **manifest.sources,
            **manifest.unit_tests,
            **getattr(manifest, "functions", {}),
        }
        self.selected = {
            it for it in selected if it in self.nodes and not self.nodes[it].is_ephemeral_model
        }
        login = config.credentials
        host, port = getattr(login, "host", None), getattr(login, "port", None)
        self.adapter: str = login.type
        self.server: str = request["server"]
        if not self.server and host and port and "/" not in host:
            self.server = f"{login.type}://{host.lower()}:{port}"
        self.start_hooks = {
            it.unique_id: it.raw_code for it in manifest.nodes.values() if "on-run-start" in it.tags
        }
        manifest.build_parent_and_child_maps()
        self.project = digest(
            sorted(self.start_hooks.items()),
            sorted((it.unique_id, it.macro_sql) for it in manifest.macros.values()),
            sorted(manifest.env_vars.items()),
            [config.vars.to_dict(), config.cli_vars, config.target_name],
            "--full-refresh" in request["arguments"],
        )
        self.fingerprints: dict[str, str] = {}
        self.sources: dict[str, list[Table]] = {}

    def uri(self, name: Table) -> str:
        """Returns the URI that a sink has for the same table."""
        database, *rest = name
        if not self.server:
            return f"dbt://{self.adapter}/" + ".".join(filter(None, name))
        quoted = ['"' + it.replace('"', '""') + '"' if "." in it else it for it in rest if it]
        path = [database, ".".join(quoted)] if database else quoted
        return "/".join([self.server, *path])

    def parents(self, node: Any) -> list[Any]:
        return [self.nodes[it] for it in node.depends_on_nodes if it in self.nodes]

    def inputs(self, node: Any) -> list[Table]:
        """An ephemeral model or a function is no dataset, so its inputs take its place."""
        if node.unique_id not in self.sources:
            found = [table(node)] if node.resource_type == "source" else []
            for it in self.parents(node):
                inlined = it.is_ephemeral_model or it.resource_type == "function"
                found += self.inputs(it) if inlined else [table(it)]
            self.sources[node.unique_id] = list(dict.fromkeys(found))
        return self.sources[node.unique_id]

    def fingerprint(self, node: Any) -> str:
        """Returns a digest of the node's code, configuration and datasets."""
        if node.unique_id not in self.fingerprints:
            self.fingerprints[node.unique_id] = digest(
                self.project,
                self.content(node),
                getattr(node, "unrendered_config", None),
                self.uri(table(node)) if writes(node) else "",
                [self.uri(it) for it in self.inputs(node)],
                [self.fingerprint(it) for it in self.parents(node) if it.is_ephemeral_model],
            )
        return self.fingerprints[node.unique_id]

    def content(self, node: Any) -> str:
        if node.resource_type == "seed":
            # For a seed above 1 MiB, dbt's checksum covers only the path.
            with open(f"{node.root_path}/{node.original_file_path}", "rb") as file:
                return hashlib.sha256(file.read()).hexdigest()
        contract = getattr(node, "contract", None)
        return digest(getattr(node, "checksum", ""), getattr(contract, "checksum", ""))

    def state(self, name: str) -> dict[str, Any]:
        return json.loads(self.earlier.get(name, {}).get("state") or "{}")

    def status(self, name: str) -> str:
        return self.earlier.get(name, {}).get("status", "")

    def unchanged(self, name: str) -> bool:
        return self.state(name).get("code") == self.fingerprint(self.nodes[name])

    def due(self) -> set[str]:
        """Returns the nodes that have not succeeded with this code, and their descendants."""
        # By default, dbt builds the models even if the hook that prepares their data has failed.
        if any(self.status(it) == "FAILED" for it in self.start_hooks):
            return self.selected
        due = set()
        for name in self.selected:
            node = self.nodes[name]
            passed = self.status(name) in ("SUCCEEDED", "WARNED") and self.unchanged(name)
            # A source that was fresh in the last attempt may be stale now.
            if passed and node.resource_type != "source":
                continue
            due.add(name)
            for it in self.parents(node):
                # Repeating only the test would find the same rows.
                suspect = node.resource_type == "test" and self.status(name) == "FAILED"
                if suspect and self.rebuildable(it):
                    due.add(it.unique_id)
                # 'dbt build' runs a unit test only together with its model.
                if node.resource_type == "unit_test":
                    due.add(it.unique_id)
        due &= self.selected
        return (due | self.descendants(due)) & self.selected

    def rebuildable(self, node: Any) -> bool:
        """An incremental descendant that has succeeded could append the same rows again."""
        return materialization(node) in REBUILT_FOR_TESTS and not any(
            self.status(it) == "SUCCEEDED" and materialization(self.nodes[it]) == "incremental"
            for it in self.descendants({node.unique_id}) & self.selected
        )

    def descendants(self, names: set[str]) -> set[str]:
        found: set[str] = set()
        while names:
            names = {it for name in names for it in self.manifest.child_map.get(name, [])} - found
            found |= names
        return found

    def part(self, node: Any) -> dict[str, Any]:
        """Returns the fields of a TaskPart."""
        kind = str(node.resource_type)
        name = f"{node.source_name}.{node.name}" if kind == "source" else node.name
        version = getattr(node, "version", None)
        output = None
        if writes(node):
            replaced = kind == "test" or materialization(node) in REPLACED
            output = {"uri": self.uri(table(node)), "replaced": replaced, "columns": {}}
        return {
            "id": node.unique_id,
            "name": name if version is None else f"{name}.v{version}",
            "kind": KINDS.get(kind, kind),
            "check": kind in CHECKS,
            "status": "PENDING",
            "millis": 0,
            "inputs": [self.uri(it) for it in self.inputs(node)],
            "output": output,
        }
