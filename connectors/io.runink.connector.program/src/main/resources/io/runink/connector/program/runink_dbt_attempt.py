"""Restricts a dbt task to the nodes that are due, and follows them.

It wraps methods of dbt's task, because the public interfaces cannot do this (ADR 62).
"""

import importlib.util
import json
from collections.abc import Callable
from datetime import datetime
from typing import Any

from dbt.adapters.factory import get_adapter
from dbt.artifacts.schemas.batch_results import BatchResults
from dbt.graph import GraphQueue
from dbt.task.runnable import GraphRunnableTask
from runink_dbt_plan import Plan, writes

# Any other status, including "partial success", is a failure.
STATUSES = {"success": "SUCCEEDED", "pass": "SUCCEEDED", "warn": "WARNED", "skipped": "SKIPPED"}


def wrap(owner: Any, name: str, wrapper: Callable[..., Any]) -> None:
    """Replaces a method with a function that receives the original as its first argument."""
    original = getattr(owner, name)
    setattr(owner, name, lambda *values, **named: wrapper(original, *values, **named))


def as_text(batches: Any) -> list[list[str]]:
    return [[time.isoformat() for time in it] for it in batches]


class Attempt:
    def __init__(self, request: dict[str, Any], send: Callable[..., None]) -> None:
        self.request = request
        self.send = send
        self.task: Any = None
        self.plan: Any = None
        self.parts: dict[str, dict[str, Any]] = {}
        self.states: dict[str, dict[str, Any]] = {}
        self.executed: dict[str, Any] = {}
        wrap(GraphRunnableTask, "_runtime_initialize", self.initialize)

    def initialize(self, original: Callable[..., None], task: Any) -> None:
        self.task = task
        wrap(task, "get_graph_queue", self.queue)
        wrap(task, "safe_run_hooks", self.run_hooks)
        wrap(task, "call_runner", self.run_node)
        wrap(task, "execute_with_hooks", self.execute)
        original(task)
        if not self.parts:
            # Without nodes, dbt omits the hooks, which must be what the last attempt left undone.
            task._flattened_nodes = [self.plan.nodes[it] for it in self.plan.selected]

    def queue(self, original: Callable[[], Any]) -> Any:
        task = self.task
        queue = original()
        queued = queue.get_selected_nodes()
        units = getattr(task, "model_to_unit_test_map", {})
        selected = queued | {test for it in queued for test in units.get(it, [])}
        plan = Plan(task.manifest, task.config, selected, self.request)
        due = plan.due()
        below = plan.descendants(due)
        self.plan = plan
        for name in sorted(due):
            self.parts[name] = plan.part(plan.nodes[name])
            self.states[name] = {"code": plan.fingerprint(plan.nodes[name])}
            self.resume_batches(name, name in below)
            self.report(name)
        for name in plan.earlier.keys() - plan.selected if plan.selected else []:
            self.send(removed=name)
        if due == plan.selected:
            return queue
        task.selected_unit_tests = due - queued
        remaining = queued - (plan.selected - due)
        return GraphQueue(task.graph.get_subset_graph(remaining).graph, task.manifest, remaining)

    def resume_batches(self, name: str, new_inputs: bool) -> None:
        """Once its table exists, a microbatch model would otherwise omit all but recent batches."""
        state, node = self.plan.state(name), self.plan.nodes[name]
        refreshed = getattr(node.config, "full_refresh", None)
        if refreshed is None:
            refreshed = "--full-refresh" in self.request["arguments"]
        if "batches" not in state or refreshed:
            return
        batches = self.states[name]["batches"] = state["batches"]
        if self.plan.status(name) == "FAILED" and self.plan.unchanged(name) and not new_inputs:
            batches = state.get("failed") or batches
        failed = [tuple(map(datetime.fromisoformat, it)) for it in batches]
        node.previous_batch_results = BatchResults(failed=failed)

    def report(self, name: str, **changes: Any) -> None:
        self.parts[name].update(changes, state=json.dumps(self.states.get(name, {})))
        self.send(part=self.parts[name])

    def run_hooks(self, original: Callable[..., Any], *values: Any, **named: Any) -> Any:
        self.send(began=True)
        return original(*values, **named)

    def run_node(self, original: Callable[..., Any], runner: Any) -> Any:
        name = runner.node.unique_id
        if name not in self.parts:
            return original(runner)
        if hasattr(runner, "batch_idx"):
            if "batches" not in self.states[name]:
                self.states[name]["batches"] = as_text(runner.batches.values())
                self.report(name)
            self.executed[name] = runner.node
            return original(runner)
        if not runner.skip:
            self.executed[name] = runner.node
            self.report(name, status="RUNNING")
        result = original(runner)
        self.finish(name, result)
        return result

    def finish(self, name: str, result: Any) -> None:
        status = STATUSES.get(str(result.status), "FAILED")
        batches = getattr(result, "batch_results", None)
        if batches and status == "SUCCEEDED":
            self.states[name].pop("batches", None)
        elif batches:
            self.states[name]["failed"] = as_text(sorted(batches.failed))
        check = self.parts[name]["check"]
        rows = result.failures if check else result.adapter_response.get("rows_affected")
        self.report(
            name,
            status=status,
            millis=round(result.execution_time * 1000),
            rows=None if rows is None or rows < 0 else int(rows),
        )

    def execute(self, original: Callable[..., Any], selected: Any) -> Any:
        result = original(selected)
        if importlib.util.find_spec("sqlglot"):
            self.trace()
        return result

    def trace(self) -> None:
        from runink_dbt_columns import Tracer

        adapter = get_adapter(self.task.config)
        tracer = Tracer(adapter, self.plan, self.task.config.credentials.database or "")
        with adapter.connection_named("runink"):
            for name, node in self.executed.items():
                if writes(node):
                    part = self.parts[name]
                    built = part["status"] != "FAILED" or part.get("rows") is not None
                    inputs, part["output"]["columns"] = tracer.trace(node, built)
                    self.report(name, inputs=inputs)

    def conclude(self) -> None:
        """Reports the project's hooks, which dbt executes outside its queue."""
        for result in self.task.node_results:
            if result is not None and result.node.resource_type == "operation":
                name = result.node.unique_id
                self.parts[name] = self.plan.part(result.node)
                self.executed[name] = result.node
                self.finish(name, result)
