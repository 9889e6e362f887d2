import { expect, test } from "vitest";
import { complete } from "../../src/parts/coverage";

test("a result is complete only if nothing is missing or unsearched", () => {
  expect(complete({ missing: [] })).toBe(true);
  expect(complete({ missing: [], unsearched: {} })).toBe(true);
  expect(complete({ missing: ["Orders"], unsearched: {} })).toBe(false);
  expect(complete({ missing: [], unsearched: { "orders.csv": "has malformed rows" } })).toBe(false);
});
