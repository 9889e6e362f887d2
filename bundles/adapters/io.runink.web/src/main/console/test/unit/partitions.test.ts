import { describe, expect, it } from "vitest";
import { between, nth, unitOf, within } from "../../src/partitions";

describe("partitions", () => {
  it.each([
    ["2026-01-01", "2026-12-31", 365], ["2028-02-28", "2028-03-01", 3], ["2026-01-31T22", "2026-02-01T01", 4], ["2025-11", "2026-02", 4], ["2026-01-02", "2026-01-01", 0],
    ["2026-01-01", "2026-02", 0], ["yesterday", "2026-01-01", 0],
  ])("%s to %s are %d", (first, last, all) => {
    expect(between(first, last)).toBe(all);
  });

  it("know a day from an hour, a month, and from what is none", () => {
    expect(["2026-01-01T06", "2026-01-01", "2026-01", "2026", ""].map(unitOf)).toEqual(["hour", "day", "month", null, null]);
    expect([nth("2026-02-31", "day"), nth("2026-13", "month"), nth("2026-01-01T24", "hour"), nth("2026-01", "day")]).toEqual([null, null, null, null]);
  });

  it("of ranges are counted, all or those between two", () => {
    const ranges = { "2026-01-01": "2026-01-10", "2026-02-01": "2026-02-01" };
    expect([within(ranges), within(ranges, "2026-01-09", "2026-01-31"), within(ranges, "2026-01-10"), within({}), within(ranges, "2027-01-01")]).toEqual([11, 2, 2, 0, 0]);
  });
});
