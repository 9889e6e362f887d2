import { describe, expect, it } from "vitest";
import { fates, type Fate } from "../../src/fate";

const row: Fate = { from: { source: "orders", uri: "csv://orders.csv", file: "orders.csv", line: 3, changed: false }, written: [], rejectedBy: null, rules: [], lost: [], verdict: "written" };

describe("what became of a row", () => {
  it("is where outputs have it, by line or by number", () => {
    const written = [{ output: "a", file: "out/a.csv", line: 2, row: 1 }, { output: "b", file: "out/b.parquet", line: null, row: 7 }];
    expect(fates({ ...row, written })).toEqual(["written to out/a.csv, line 2", "written to out/b.parquet, row 7"]);
  });

  it("is which rules rejected it", () => {
    expect(fates({ ...row, rejectedBy: "orders", rules: [{ rule: "price.type", change: "a number", field: "price", expected: "a number", found: "x" }] })).toEqual(["rejected at orders: price.type"]);
  });

  it("is the step that lost it, also in words that came later", () => {
    // A newer server may report a verdict that the console does not know.
    const lost = [{ step: "latest", how: "duplicate", does: "keep=first" }, { step: "x", how: "vanished at", does: "y" }] as Fate["lost"];
    expect(fates({ ...row, lost })).toEqual(["removed as a duplicate at latest: keep=first", "vanished at x: y"]);
  });

  it("is that it would pass now", () => {
    expect(fates(row)[0]).toContain("would be written now");
  });
});
