import { expect, it } from "vitest";
import { backfillRanges, partitionAt, periods } from "../../src/runs/periods";
import { laterAttempt } from "../../src/runs/selection";

it("groups hours by day, days by month, and months by year", () => {
  expect(periods("2028-02-10", "day").map((one) => [one.name, one.keys.length, one.indent])).toEqual([["2027-12", 31, 2], ["2028-01", 31, 5], ["2028-02", 29, 1]]);
  const hours = periods("2027-01-02T05", "hour").flatMap((one) => one.keys);
  expect([hours[0], hours.at(-1), hours.length]).toEqual(["2026-12-27T00", "2027-01-02T23", 168]);
  const months = periods("2001-06", "month").flatMap((one) => one.keys);
  expect([months[0], months.at(-1), months.length]).toEqual(["1999-01", "2001-12", 36]);
});

it("finds the current partition in the deployment's zone", () => {
  expect(partitionAt(Date.parse("2026-12-31T23:30Z"), "hour", "Europe/Berlin")).toBe("2027-01-01T00");
});

it("backfills exactly the selection, whichever partitions are complete", () => {
  const days = [1, 2, 3, 4, 5, 6].map((day) => `2026-01-0${day}`);
  const subsets = Array.from({ length: 64 }, (_, bits) => days.filter((_, i) => bits & (1 << i)));
  for (const complete of subsets) {
    for (const selected of subsets) {
      const ranges = backfillRanges(selected, Object.fromEntries(complete.map((day) => [day, day])));
      expect(ranges.flatMap(({ from, to, again }) => days.filter((day) => day >= from && day <= to && (again || !complete.includes(day))))).toEqual(selected);
    }
  }
});

it("needs one backfill for gaps between completed partitions", () => {
  expect(backfillRanges(["2026-05", "2026-01"], { "2026-02": "2026-04" })).toEqual([{ from: "2026-01", to: "2026-05", again: false }]);
});

it("retries only the latest attempt of a partition or run", () => {
  const first = { run: "1", herd: "h", deployment: "d", partition: "2026-01", parent: null };
  const all = [first, { ...first, run: "2" }, { ...first, run: "3", partition: null }, { ...first, run: "4", partition: null, parent: "3" }];
  expect(all.map((run) => laterAttempt(run, all)?.run)).toEqual(["2", undefined, "4", undefined]);
});
