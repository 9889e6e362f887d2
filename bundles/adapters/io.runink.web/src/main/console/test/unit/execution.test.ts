import { expect, it } from "vitest";
import { differences } from "../../src/execution/balance";
import { actualUris, failedSteps } from "../../src/execution/steps";
import { selectedScenario } from "../../src/execution/workflow";
import type { Dag, RunDetail, Schemas } from "../../src/model";

const dag = { nodes: [{ name: "read", uri: "csv://in/{day}.csv" }, { name: "python" }, { name: "write", uri: "postgres://{db}/orders" }] } as unknown as Dag;
const run = (report: object, changes: object = {}) => ({ status: "failed", overrides: {}, parameters: {}, report: { rules: [], problems: [], ...report }, ...changes }) as unknown as RunDetail;

it.each([
  ["function 'steps/a.py:read' of step 'python' failed: it raised KeyError", ["python"]],
  ["slice 'steps' (steps 'read', 'python') was terminated by signal 9", ["read", "python"]],
  ["'postgres://db:5432/shop/orders' cannot be written", ["write"]],
  ["column 'python' is missing", []],
  ["the run exceeded its timeout", []],
])("finds the failed steps of: %s", (message, expected) => {
  expect(failedSteps(run({ problems: [{ message }] }), dag)).toEqual(expected);
});

it("a rule marks its step only in a failed run", () => {
  const report = { rules: [{ node: "read", action: "fail-run" }, { node: "write", action: "warn" }] };
  expect(failedSteps(run(report), dag)).toEqual(["read"]);
  expect(failedSteps(run(report, { status: "cancelled" }), dag)).toEqual([]);
});

it("overrides and partitions replace the URIs of the scenario", () => {
  expect(actualUris(run({ inputs: [{ name: "read", uri: "file:///in/2026-03-01.csv" }] }, { overrides: { write: "csv://other.csv" } }), dag))
    .toEqual({ read: "file:///in/2026-03-01.csv", write: "csv://other.csv" });
});

it("fills the placeholders of a run that reported no datasets", () => {
  const nodes = [{ name: "read", uri: "csv://{inbox}/{land}/{month-1}/{day+1}/{hour}.csv" }];
  expect(actualUris(run({}, { partition: "2026-03-31", parameters: { land: "DE" } }), { nodes } as unknown as Dag))
    .toEqual({ read: "csv://{inbox}/DE/2026-02/2026-04-01/{hour}.csv" });
});

it("explains lookups, new rows and copies", () => {
  const total = (rows: number) => ({ rows, hash: "" });
  const node = (name: string, from: number, out: number, rejected = 0) => ({ node: name, keeps: true, in: total(from), out: total(out), rejected: total(rejected), filtered: total(0) });
  const edge = (from: string, to: string, rows: number) => ({ from, to, left: total(rows), arrived: total(rows) });
  expect(differences({
    nodes: [node("orders", 13, 10, 3), node("rates", 4, 4), node("lookup", 10, 10), node("split", 10, 16), node("a", 16, 16), node("b", 2, 2)],
    edges: [edge("orders", "lookup", 10), edge("rates", "lookup", 4), edge("lookup", "split", 10), edge("split", "a", 16), edge("split", "b", 2)],
  })).toEqual(["“lookup” used 4 rows only for matching (−4).", "“split” turned 10 rows into 16 (+6).", "“split” sent rows to more than one step (+2)."]);
});

it("a workflow opens at the failed row that has a run", () => {
  const all = [["Load", "running", "1"], ["Each", "failed", null], ["Each", "completed", "2"], ["Each", "failed", "3"], ["Last", "blocked", null]]
    .map(([scenario, state, id]) => ({ scenario, state, run: id }) as Schemas["WorkflowScenario"]);
  expect([null, "Load", "Last", "Unknown"].map((name) => selectedScenario(all, name))).toEqual([all[3], all[0], all[4], undefined]);
});
