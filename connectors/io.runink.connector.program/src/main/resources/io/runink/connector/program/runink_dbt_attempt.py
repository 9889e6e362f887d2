"""Restricts a dbt task to the nodes that are due, and follows them.

It wraps methods of dbt's task, because the public interfaces cannot do this (ADR 62).
"""

import json
import signal
import sys
import traceback
from collections.abc import Callable
from datetime import datetime, timezone
from typing import Any

from dbt.adapters.factory import get_adapter
from dbt.artifacts.schemas.results import RunStatus
from dbt.artifacts.schemas.run import RunResult
from dbt.graph import GraphQueue
from dbt.task.runnable import GraphRunnableTask
from dbt_common.exceptions import DbtRuntimeError
from runink_dbt_plan import Plan, writes

# Any other status, including "partial success", is a failure.
STATUSES = {"success": "SUCCEEDED", "pass": "SUCCEEDED", "warn": "WARNED", "skipped": "SKIPPED"}


def wrap(owner: Any, name: str, wrapper: Callable[..., Any]) -> None:
    """Replaces a method with a function that receives the original as its first argument."""
    original = getattr(owner, name)
    setattr(owner, name, lambda *values, **named: wrapper(original, *values, **named))


def cancel_query(original: Callable[[Any], None], connection: Any) -> None:
    """dbt-postgres terminates the session, which the server denies after a change of the role."""
    try:
        original(connection)
    except DbtRuntimeError:
        if not connection.handle.closed:
            connection.handle.cancel()


class Attempt:
    def __init__(self, request: dict[str, Any], send: Callable[..., None]) -> None:
        self.request = request
        self.send = send
        self.started = datetime.now(timezone.utc)
        self.canceled = False
        self.task: Any = None
        self.plan: Any = None
        self.tracer: Any = None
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
        wrap(task, "after_run", self.after_run)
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
        """Retains where an unfinished microbatch model began, and the batches that still hold."""
        valid = self.plan.status(name) == "FAILED" and self.plan.unchanged(name) and not new_inputs
        if getattr(self.plan.nodes[name].config, "incremental_strategy", "") == "microbatch":
            self.states[name]["due"] = self.started.isoformat()
        for key, value in self.plan.state(name).items():
            if key in ("due", "since") or (key == "done" and valid):
                self.states[name][key] = value

    def batches(self, runner: Any, planned: dict[int, Any]) -> dict[int, Any]:
        """Once its table exists, a microbatch model would otherwise omit all but recent batches."""
        name, batches = runner.node.unique_id, list(planned.values())
        state = self.states[name]
        builder = runner.get_microbatch_builder(runner.node)
        if "since" not in state and "due" in self.plan.state(name):
            # The earlier attempts skipped the model.
            size = runner.node.config.batch_size
            end = builder.ceiling_timestamp(datetime.fromisoformat(state["due"]), size)
            state["since"] = builder.build_start_time(end).isoformat()
        if batches and "since" in state and builder.is_incremental:
            since = min(datetime.fromisoformat(state["since"]), batches[0][0])
            start = builder.truncate_timestamp(since, runner.node.config.batch_size)
            every = builder.build_batches(start, batches[-1][1])
            done = set(state.get("done", []))
            return dict(enumerate(it for it in every if it[0].isoformat() not in done))
        if batches:
            state.update(since=batches[0][0].isoformat(), done=[])
            self.report(name)
        return planned

    def report(self, name: str, **changes: Any) -> None:
        self.parts[name].update(changes, state=json.dumps(self.states.get(name, {})))
        self.send(part=self.parts[name])

    def run_hooks(self, original: Callable[..., Any], *values: Any, **named: Any) -> Any:
        self.send(began=True)
        status = original(*values, **named)
        for result in self.task.node_results:
            if result is not None and result.node.resource_type == "operation":
                name = result.node.unique_id
                self.parts[name] = self.plan.part(result.node)
                self.executed[name] = result.node
                self.finish(name, result)
        return status

    def after_run(self, original: Callable[..., None], adapter: Any, results: list[Any]) -> None:
        """The hooks at the end get the schemas and results of the reused models too."""
        reused = [self.plan.nodes[it] for it in sorted(self.plan.selected - self.parts.keys())]
        message = "built by an earlier attempt"
        more = [RunResult.from_node(it, RunStatus.Success, message) for it in reused if writes(it)]
        original(adapter, [*results, *more])

    def run_node(self, original: Callable[..., Any], runner: Any, *more: Any, **named: Any) -> Any:
        name = runner.node.unique_id
        if name not in self.parts:
            return original(runner, *more, **named)
        if not runner.skip:
            self.executed[name] = runner.node
        if hasattr(runner, "batch_idx"):
            return original(runner, *more, **named)
        if hasattr(runner, "get_batches"):
            wrap(runner, "get_batches", lambda own, model: self.batches(runner, own(model)))
        if not runner.skip:
            self.report(name, status="RUNNING")
        result = original(runner, *more, **named)
        try:
            self.finish(name, result)
        except Exception:  # noqa: BLE001 - dbt would wait forever for this thread's result
            traceback.print_exc()
            self.report(name, status="FAILED")
        return result

    def finish(self, name: str, result: Any) -> None:
        status = STATUSES.get(str(result.status), "FAILED")
        part, state = self.parts[name], self.states.get(name, {})
        if status == "SUCCEEDED":
            for key in ("due", "since", "done"):
                state.pop(key, None)
        elif getattr(result, "batch_results", None):
            # The period of the last batch is not over, so it can still get rows.
            over = [it for it in result.batch_results.successful if it[1] <= self.started]
            state.setdefault("done", []).extend(it[0].isoformat() for it in over)
        if self.tracer and part["output"] and name in self.executed:
            part["inputs"] = [self.plan.uri(it) for it in self.tracer.inputs(self.executed[name])]
        rows = result.failures if part["check"] else result.adapter_response.get("rows_affected")
        self.report(
            name,
            status=status,
            millis=round(result.execution_time * 1000),
            rows=int(rows) if str(rows).isdecimal() else None,
        )

    def execute(self, original: Callable[..., Any], selected: Any) -> Any:
        try:
            return self.execute_when_recorded(original, selected)
        except KeyboardInterrupt:
            self.canceled = True
            # dbt prints a traceback for any exception that is not its own.
            raise DbtRuntimeError("The run was canceled, or exceeded its timeout.") from None

    def execute_when_recorded(self, original: Callable[..., Any], selected: Any) -> Any:
        self.send(planned=True)
        adapter = get_adapter(self.task.config)
        if self.plan.adapter == "postgres":
            wrap(adapter.connections, "cancel", cancel_query)
        try:
            from runink_dbt_columns import Tracer

            self.tracer = Tracer(adapter, self.plan, self.task.config.credentials.database or "")
        except ImportError as error:
            print(f"Columns are not traced without SQLGlot: {error}", file=sys.stderr)
        # DbtTask sends the signal once the Barn has recorded that the effect begins.
        signal.sigwait([signal.SIGUSR1])
        result = original(selected)
        if self.tracer:
            with adapter.connection_named("runink"):
                self.trace()
        return result

    def trace(self) -> None:
        for name, node in self.executed.items():
            part = self.parts[name]
            # A test that fails has still stored its rows.
            if part["output"] and (part["status"] == "SUCCEEDED" or part.get("rows") is not None):
                part["output"]["columns"] = self.tracer.trace(node)
                self.report(name)
