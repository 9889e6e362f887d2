import { expect, it } from "vitest";
import { downstream, findDataset, inUse, shortNames, upstream } from "../../src/lineage/datasets";
import { buildGraph, filterNodes, related, type Filter } from "../../src/lineage/model";
import type { Dataset } from "../../src/model";

const HOUR = 3_600_000;
const use = (pipeline: string, hour = 0) => ({ pipeline, dag: "", node: "out", declared: null, inputs: null, deployments: [], former: false, lastRun: null, lastStarted: hour ? new Date(hour * HOUR).toISOString() : null });
const dataset = (uri: string, rest: Partial<Dataset> = {}): Dataset => ({ uri, herd: "shop", type: "FILE", address: null, table: null, contract: null, writers: [], readers: [], includes: [], aliases: [], columns: [{ name: "id", personal: false }], ...rest });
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
  return filterNodes(buildGraph(DATASETS, PIPELINES, new Map(), new Map(derived.map((uri) => [uri, false])), 0), { focus: null, text: "", personal: false, ...filter }).map((node) => node.label);
}

it("a dataset shows the most severe state that the server reports for its partitions", () => {
  const raw = { herd: "shop", dataset: "raw", partition: "", pipeline: "Load", node: "out", deployment: "", state: "current", reason: "", refreshable: false, acceptable: false, running: false, run: null, written: null } as const;
  const totals = { ...raw, herd: "finance", pipeline: "Sum" };
  const { nodes } = buildGraph(DATASETS, PIPELINES, new Map(), new Map(), 8 * HOUR, [raw, totals, { ...totals, state: "outdated" }, totals]);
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

const names = (...all: Dataset[]) => all.map((it) => shortNames(all)(it.uri));

it("datasets with the same file name get different names", () => {
  const uris = ["file:///w/a/rejected.json", "file:///w/b/rejected.json", "file:///w/days/*.csv", "s3://lake/events/"];
  expect(names(...uris.map((it) => dataset(it)))).toEqual(["a/rejected.json", "b/rejected.json", "days/*.csv", "events/"]);
});

it.each(["postgres", "tables"])("a table of %s omits its database, unless another has the same name", (scheme) => {
  const table = (database: string, name: string) => dataset(`${scheme}://db:1/${database}.${name}`, { address: `${scheme}://db:1/${database}/${name}`, table: name });
  expect(names(table("shop", "public.orders"), table("dev", "raw.orders"), table("prod", "raw.orders"))).toEqual(["public.orders", "dev.raw.orders", "prod.raw.orders"]);
});

it.each(["kafka", "topics"])("a topic of %s keeps its dots", (scheme) => {
  const uri = `${scheme}://h:1/eu.people.v1`;
  expect(names(dataset(uri, { address: uri }))).toEqual(["eu.people.v1"]);
});

it("files are named by their paths, even if lineage has replaced the slashes", () => {
  const paths = ["in/a.csv", "in/b.v1.csv", "old/b.v1.csv", "days/*.csv"];
  const expected = ["a.csv", "in/b.v1.csv", "old/b.v1.csv", "days/*.csv"];
  expect(names(...paths.map((it) => dataset(`s3://lake/${it}`, { address: `s3://h:1/lake/${it}` })))).toEqual(expected);
  expect(names(...paths.map((it) => dataset(`objects://h:1/lake.${it.replace("/", ".")}`, { address: `objects://h:1/lake/${it}` })))).toEqual(expected);
});

it("the list has only the URIs that the server gives, and no partitions", () => {
  const all = [dataset("objects://h:1/days.*.csv", { address: "objects://h:1/days/*.csv" })];
  expect(findDataset(all, "objects://h:1/days/*.csv")).toBe(all[0]);
  expect(findDataset(all, "objects://h:1/days.2026-03-01.csv")).toBeUndefined();
});

const model = (uri: string, inputs: string[], readers: Dataset["readers"] = []) => dataset(uri, { columns: [], writers: [{ ...use("Load"), inputs }], readers });
const mart = model("mart", ["staged"], [use("Export")]);
const MODELS = [...DATASETS.slice(0, 1), dataset("rates", { readers: [use("Load")] }), model("staged", ["people"]), mart, model("fx", ["rates"])];
const TASK = "pipeline:shop/Load";

it("reported datasets are linked to their own inputs, and their task to the first of each chain", () => {
  const graph = buildGraph(MODELS, [load], new Map(), new Map(), 0);
  const from = (id: string) => graph.edges.filter((edge) => edge.from === id).map((edge) => edge.to);
  const around = (focus: string) => filterNodes(graph, { focus, text: "", personal: false }).map((node) => node.label);
  expect(["people", "staged", TASK].map(from)).toEqual([["staged"], ["mart"], ["staged", "fx"]]);
  expect(around("mart")).toEqual(["people", "staged", "mart", "Load"]);
  expect(around(TASK)).toHaveLength(graph.nodes.length);
  expect(filterNodes(graph, { focus: null, text: "", personal: true }).map((node) => node.id)).toEqual(["people", "staged", "mart", TASK]);
  expect(graph.nodes.filter((node) => node.badge).map((node) => node.id)).toEqual(["people", "staged", "mart"]);
});

it("an output that a task only declares depends on all of its inputs", () => {
  const { edges } = buildGraph([...MODELS, dataset("audit", { writers: [use("Load")] })], [load], new Map(), new Map(), 0);
  expect([...related(edges, ["audit"])]).toEqual(["audit", TASK, "people", "rates"]);
});

it("the neighbors of a dataset come from parts and from the pipelines that read it", () => {
  const all = [...MODELS, model("top", ["mart"]), dataset("file", { writers: [use("Export")] }), dataset("other", { herd: "finance", writers: [use("Export")] })];
  expect([upstream(mart, all), downstream(mart, all)]).toEqual([["staged"], ["top", "file"]]);
});

it("personal data is only assumed unless it is traced or a contract marks it", () => {
  const { nodes } = buildGraph(MODELS, [load], new Map(), new Map([["people", true], ["staged", false], ["mart", true]]), 0);
  expect(nodes.flatMap((node) => node.badge ?? [])).toEqual(["personal", "personal", "assumed personal"]);
});

it("omits the datasets and uses that only earlier runs had", () => {
  const former = { ...use("Load"), former: true };
  const all = [dataset("old", { writers: [former] }), dataset("all", { readers: [use("Sum"), former], includes: ["old"] })];
  expect(inUse(all)).toEqual([dataset("all", { readers: [use("Sum")] })]);
});
