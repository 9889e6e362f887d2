import { describe, expect, it } from "vitest";
import { both, builds, kept, steps } from "../../src/compare";

const dag = (nodes: object[], edges: string[]) => ({
  dag: "d", scenario: "s", herd: "h", isolation: "full", contracts: [],
  nodes: nodes as { name: string }[],
  edges: edges.map((it) => ({ from: it.split(">")[0] ?? "", to: it.split(">")[1] ?? "", kind: "ROWS" as const, contract: "", when: "" })),
});

describe("two runs", () => {
  it("have things in the order of the later one, then what is gone", () => {
    expect(both(["a", "b"], ["c", "b"], (it) => it)).toEqual([{ name: "c", before: null, now: "c" }, { name: "b", before: "b", now: "b" }, { name: "a", before: "a", now: null }]);
  });

  it("differ in a plug-in by its build, not by its version", () => {
    const found = builds(["io.runink.connector.file 1.0 aa", "io.runink.contract.key 1.0 bb", "gone 1.0 cc"], ["io.runink.connector.file 1.0 ab", "io.runink.contract.key 1.0 bb"]);
    expect(found.map((it) => [it.name, it.before?.sha256, it.now?.sha256])).toEqual([["connector.file", "aa", "ab"], ["gone", "cc", undefined]]);
  });

  it("differ in a step that does something else, or reads from another", () => {
    const found = steps(
      dag([{ name: "read" }, { name: "check", work: { type: "validate" } }, { name: "old" }, { name: "write" }], ["read>check", "check>write"]),
      dag([{ name: "read" }, { name: "check", work: { type: "mask", columns: [] } }, { name: "sum" }, { name: "write" }], ["read>check", "check>sum", "sum>write"]),
    );
    expect([...found.changed]).toEqual([["check", "changed"], ["sum", "new"], ["write", "changed"]]);
    expect(found.gone).toEqual(["old"]);
  });

  it("of one file leave the rows of the later one", () => {
    expect(kept([{ run: "3", uri: "a" }, { run: "2", uri: "b" }, { run: "1", uri: "a" }])).toEqual(["3", "2"]);
  });
});
