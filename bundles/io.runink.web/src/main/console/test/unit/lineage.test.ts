import { expect, it } from "vitest";
import { findDataset, shortNames } from "../../src/lineage/datasets";
import { buildGraph, filterNodes, related, type Filter } from "../../src/lineage/model";
import type { Dataset } from "../../src/model";

const HOUR = 3_600_000;
const use = (pipeline: string, hour = 0) => ({ pipeline, dag: "", node: "out", declared: null, lastRun: null, lastStarted: hour ? new Date(hour * HOUR).toISOString() : null });
const dataset = (uri: string, rest: Partial<Dataset> = {}): Dataset => ({ uri, herd: "shop", type: "FILE", contract: null, writers: [], readers: [], includes: [], columns: [{ name: "id", personal: false }], ...rest });
const load = { herd: "shop", name: "Load", dag: "", runs: [] };
const PIPELINES = [load, { ...load, herd: "finance", name: "Sum" }];
const DATASETS = [
  dataset("people", { readers: [use("Load")], columns: [{ name: "email", personal: true }] }),
  dataset("rejected", { writers: [use("Load", 5)], columns: [] }),
  dataset("raw", { herd: "finance", readers: [use("Sum")] }),
  dataset("raw", { writers: [use("Load", 5)] }),
  dataset("totals", { herd: "finance", writers: [use("Sum", 2)] }),
  dataset("new", { herd: "finance", writers: [use("Sum")] }),
];

function shown(filter: Partial<Filter>, derived: string[] = []): string[] {
  return filterNodes(buildGraph(DATASETS, PIPELINES, new Map(), new Set(derived), 0), { focus: null, text: "", personal: false, ...filter }).map((node) => node.label);
}

it("a dataset shows the most severe state that the server reports for its partitions", () => {
  const raw = { herd: "shop", dataset: "raw", partition: "", pipeline: "Load", node: "out", deployment: "", state: "current", reason: "", refreshable: false, acceptable: false, running: false, run: null, written: null } as const;
  const totals = { ...raw, herd: "finance", pipeline: "Sum" };
  const { nodes } = buildGraph(DATASETS, PIPELINES, new Map(), new Set(), 8 * HOUR, [raw, totals, { ...totals, state: "outdated" }, totals]);
  expect(Object.fromEntries(nodes.map((node) => [node.label, node.detail]))).toMatchObject({ people: "External", raw: "Current, 3 h old", totals: "Outdated, 6 h old", new: "Not written yet" });
});

it("the lineage of a dataset omits the other outputs of its pipelines", () => {
  expect(shown({ focus: "totals" })).toEqual(["people", "raw", "totals", "Load", "Sum"]);
});

it("a search keeps the neighbors of its matches", () => {
  expect(shown({ text: "RAW" })).toEqual(["raw", "Load", "Sum"]);
});

it("personal data includes dead-letter queues and derived columns", () => {
  expect(shown({ personal: true })).toEqual(["people", "rejected", "Load"]);
  expect(shown({ personal: true }, ["raw"])).toEqual(["people", "rejected", "raw", "Load", "Sum"]);
});

it("a traversal ends in a cycle", () => {
  expect([...related([{ from: "a", to: "b" }, { from: "b", to: "a" }], ["a"])]).toEqual(["a", "b"]);
});

it("datasets with the same file name get different names", () => {
  const uris = ["file:///w/a/rejected.json", "file:///w/b/rejected.json", "file:///w/days/*.csv", "postgres://db:5432/shop.public.orders", "s3://lake/events/"];
  expect(uris.map(shortNames(uris))).toEqual(["a/rejected.json", "b/rejected.json", "days/*.csv", "public.orders", "events/"]);
  const tables = ["postgres://db:5432/dev.raw.orders", "postgres://db:5432/prod.raw.orders"];
  expect(tables.map(shortNames(tables))).toEqual(["dev.raw.orders", "prod.raw.orders"]);
});

it("a partition belongs to the dataset whose pattern it matches", () => {
  const all = [dataset("file:///a(1)/*.csv")];
  expect(findDataset(all, "file:///a(1)/2026-03-01.csv")).toBe(all[0]);
  expect(findDataset(all, "file:///a(1)/old/2026-03-01.csv")).toBeUndefined();
});
