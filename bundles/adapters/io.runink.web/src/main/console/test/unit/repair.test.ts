import { describe, expect, it } from "vitest";
import type { Contract, Rejected, Verdict } from "../../src/model";
import { broken, columns, corrections, edited, edits, example, hint, judged, options, refusing, verdict, wanted, rejectedAgain, rowKey } from "../../src/repair";

function row(number: number, line: number, more: Partial<Rejected> = {}): Rejected {
  return { run: "r", row: number, source: "orders", line, step: "orders", record: { id: "1", price: "-7" }, violations: [{ rule: "price.greater-than", field: "price", expected: "above 0", actual: "-7" }], state: "open", lasting: false, replayedBy: null, reason: null, contract: "order", contractVersion: "1.0.0", ...more };
}

function tried(more: Partial<Verdict>): Verdict {
  return { run: "r", rows: 2, pass: 2, rejected: 0, byRule: {}, first: [], anew: false, outputs: ["orders"], status: "completed", problems: [], ...more };
}

describe("new values", () => {
  it("are kept by row and column, and taken back", () => {
    const one = edited(edited({}, 3, "price", "7"), 3, "id", "x");
    expect(one).toEqual({ 3: { price: "7", id: "x" } });
    expect(edited(edited(one, 3, "price", null), 3, "id", null)).toEqual({});
  });

  it.each([[null, {}], ["", {}], ["null", {}], ["{", {}], ["[]", {}], ['{"3":null}', { 3: {} }], ['{"3":{"price":7}}', { 3: { price: "7" } }]])("of the address %j are %j", (text, all) => {
    expect(edits(text)).toEqual(all);
  });

  it("go with the place of their row, and unchanged rows without any", () => {
    const all = corrections([row(1, 3), row(2, 4, { file: "north.csv" })], { 1: { price: "7" } });
    expect(all.split("\n").map((it) => JSON.parse(it) as unknown)).toEqual([{ source: "orders", line: 3, step: "orders", record: { price: "7" } }, { source: "orders", file: "north.csv", line: 4, step: "orders", record: {} }]);
  });
});

describe("what is wanted", () => {
  const of = (text: string, typed = {}) => wanted(new URLSearchParams(text), typed);

  it("is about all open rows of a rule, or about the chosen ones alone", () => {
    expect(options(of("rule=a.b"))).toEqual(["--rule", "a.b"]);
    expect(options(of("rule=a.b&rows=1-3"))).toEqual(["--rows", "1-3"]);
    expect(options(of(""))).toEqual([]);
  });

  it("has an expression a line, and a version of the pipeline", () => {
    expect(options(of("set=a+%3D+1%0A%0Ab+%3D+2&dag=sha256:0"))).toEqual(["--set", "a = 1", "--set", "b = 2", "--dag", "sha256:0"]);
  });

  it("leaves out values of rows that are not chosen", () => {
    expect(of("rows=2-3", { 1: { a: "x" }, 3: { a: "y" } }).edits).toEqual({ 3: { a: "y" } });
  });
});

describe("a try", () => {
  it("says of each row whether it would pass", () => {
    const still = row(0, 4, { violations: [{ rule: "price.type", field: "price", expected: "a number", actual: "x" }] });
    const said = tried({ pass: 1, rejected: 1, first: [still] });
    expect([judged(row(1, 3), said), judged(row(2, 4), said)]).toEqual([{ rule: null }, { rule: "price.type" }]);
  });

  it("says nothing of rows that its answer has no room for, or if it failed", () => {
    expect(judged(row(1, 3), tried({ rejected: 40, first: [row(0, 9)] }))).toBeNull();
    expect(judged(row(1, 3), tried({ status: "failed" }))).toBeNull();
  });

  it.each([
    [tried({}), "All 2 rows would now pass and be written to orders.csv."],
    [tried({ rows: 1, pass: 1 }), "The row would now pass and be written to orders.csv."],
    [tried({ rows: 1, pass: 0, rejected: 1 }), "The row would be rejected again."],
    [tried({ pass: 0, rejected: 2 }), "All 2 rows would be rejected again."],
    [tried({ rows: 3, anew: true, outputs: ["x", "y"] }), "2 of 3 rows would now pass and be written to x and y; replaced outputs are rebuilt from all rows."],
    [tried({ pass: 0 }), "The source has newer versions, which regular runs load. A replay would only resolve the rows."],
  ])("%# is said in a sentence", (said, text) => {
    expect(verdict(said, new Map([["orders", "orders.csv"]]))).toBe(text);
  });

  it("names the rules that refuse rows still, the gravest first", () => {
    expect(refusing(tried({ byRule: { a: 1, b: 2 } }))).toBe("b rejects 2. a rejects 1.");
  });
});

describe("rows of a queue", () => {
  it("have the columns of the first that could be read", () => {
    expect(columns([row(1, 2, { record: { raw: "x;" } }), row(2, 3)], undefined)).toEqual(["id", "price"]);
    expect(columns([row(1, 2, { record: { raw: "x;" } })], undefined)).toEqual([]);
  });

  it("have them in the order of the contract", () => {
    const contract = { fields: [{ name: "price" }, { name: "gone" }] } as unknown as Contract;
    expect(columns([row(1, 2)], contract)).toEqual(["price", "id"]);
  });

  it("are shown for the rule that is looked at", () => {
    const both = row(1, 2, { violations: [{ rule: "a", field: "x", expected: "", actual: "" }, { rule: "b", field: "y", expected: "", actual: "" }] });
    expect([broken(both, "b")?.field, broken(both, null)?.field, broken(both, "c")?.field]).toEqual(["y", "x", "x"]);
  });

  it("say in a field what it wants, if there is room", () => {
    expect([hint("above 0"), hint("text that matches [A-Z]{3}"), hint("a finite number of type float64")]).toEqual(["above 0", "[A-Z]{3}", ""]);
  });

  it("show the form of a correction by their own column", () => {
    expect([example("price", "-7"), example("price", "1,5"), example(null, null), example("a b", "1")]).toEqual(["price = price * -1", "price = price.trim()", "price = price * -1", "price = price * -1"]);
  });
});

it("rows that replays reject again remain open", () => {
  const runs = [{ run: "b", parent: "a", purpose: "replay" }, { run: "c", parent: "b", purpose: "replay" }, { run: "d", parent: "a", purpose: "data" }] as const;
  expect(rejectedAgain("a", runs, new Map([["b", 0], ["c", 6], ["d", 10]]))).toEqual([{ run: "c", open: 6 }]);
});

it("identifies the row of a table by its key, unless that is missing or personal", () => {
  const key = (source: string, id: number | null, pii = false) => rowKey(
    { source, contract: "c", record: { id } } as unknown as Parameters<typeof rowKey>[0],
    { tableSources: ["table"], contracts: [{ id: "c", key: ["id"], fields: [{ name: "id", pii }] }] } as unknown as Parameters<typeof rowKey>[1],
  );
  expect([key("table", 2241), key("file", 1), key("table", null), key("table", 1, true)]).toEqual(["2241", null, null, null]);
});
