import { describe, expect, it } from "vitest";
import { graph } from "../../src/graph";
import type { Report } from "../../src/model";
import { filtered, flow } from "../../src/screens/steps";

const edge = (from: string, to: string) => ({ from, to, kind: "ROWS" as const, when: "", contract: "" });
const drawn = graph({ nodes: ["read", "eu", "all"].map((name) => ({ name })), edges: [edge("read", "eu"), edge("read", "all")] });
const step = (name: string, rowsIn: number, rowsOut: number) => ({ step: name, slice: "", isolation: "", rowsIn, rowsOut, rejected: 0, millis: 1, memoryPeakBytes: 0, memoryLimitBytes: 0 });
const report = { steps: [step("read", 10, 10), step("eu", 4, 4), step("all", 10, 10)] } as unknown as Report;
const lines = drawn.rows[0]?.below ?? [];

describe("rows on the lines of a DAG", () => {
  it("are what the next step read", () => {
    expect(lines.map(flow(drawn, report).on)).toEqual([4, 10]);
    expect(lines.map(flow(drawn, null).on)).toEqual([null, null]);
  });

  it("are the control totals of the run, where it has them", () => {
    const total = (rows: number) => ({ rows, hash: "" });
    const node = { node: "eu", keeps: true, in: total(4), out: total(1), rejected: total(0), filtered: total(3) };
    const held = { ...report, balance: { nodes: [node], edges: [{ from: "read", to: "eu", left: total(3), arrived: total(3) }] } };
    expect(lines.map(flow(drawn, held).on)).toEqual([3, 10]);
    expect([filtered({ name: "eu" }, held), filtered({ name: "eu" }, report)]).toEqual([3, 0]);
  });
});
