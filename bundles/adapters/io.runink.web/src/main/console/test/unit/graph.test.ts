import { describe, expect, it } from "vitest";
import { graph, type Graph } from "../../src/graph";

const ROWS = { kind: "ROWS" as const, when: "", contract: "" };

function dag(...lines: string[]) {
  const edges = lines.map((line) => {
    const [from = "", to = ""] = line.split(">");
    return to.startsWith("!") ? { from, to: to.slice(1), ...ROWS, kind: "REJECTIONS" as const } : { from, to, ...ROWS };
  });
  return { nodes: [...new Set(edges.flatMap((it) => [it.from, it.to]))].map((name) => ({ name })), edges };
}

function names({ rows }: Graph): string {
  return rows.map((it) => it.node.name).join(" ");
}

/** Asserts that the lanes leaving each row match those entering the next. */
function joined({ rows }: Graph): void {
  rows.slice(1).forEach((row, i) => {
    expect(row.above.map((it) => [it.lane, it.edge])).toEqual(rows[i]?.below.map((it) => [it.lane, it.edge]));
    expect(new Set(row.above.map((it) => it.lane)).size).toBe(row.above.length);
  });
}

describe("a DAG as rows", () => {
  it("has each step after all that it reads from", () => {
    const drawn = graph(dag("read>check", "read>sum", "sum>join", "check>join", "join>write"));
    expect(names(drawn)).toBe("read check sum join write");
    expect(drawn.rows.map((it) => it.kind)).toEqual(["source", "step", "step", "step", "sink"]);
    expect([drawn.lanes, drawn.inputs.get("join")]).toEqual([2, 2]);
    joined(drawn);
  });

  it("leaves out the dead-letter queue, unless rows go there, too", () => {
    expect(names(graph(dag("a>b", "a>!dlq", "b>!dlq")))).toBe("a b");
    expect(names(graph(dag("a>b", "a>!b")))).toBe("a b");
  });

  it("draws a loop once, down to the end", () => {
    const drawn = graph(dag("table>update", "update>table"));
    expect(names(drawn)).toBe("table update");
    expect(drawn.rows[1]?.below).toHaveLength(1);
  });

  it("joins the lines of thousands of steps", () => {
    const wide = Array.from({ length: 400 }, (_, i) => [`${i}>${i + 7}`, `${i}>${(i * 13) % 50 + i + 1}`, `${i}>!dlq`]).flat();
    joined(graph(dag(...wide)));
  });

  it("is laid out once", () => {
    const one = dag("a>b");
    expect(graph(one)).toBe(graph(one));
  });
});
