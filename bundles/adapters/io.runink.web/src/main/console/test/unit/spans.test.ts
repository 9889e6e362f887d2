import { expect, test } from "vitest";
import { spans, ticks } from "../../src/spans";

const step = { step: "a", slice: "s", isolation: "full", rowsIn: 1, rowsOut: 1, rejected: 0, millis: 700, memoryPeakBytes: 0, memoryLimitBytes: 0 };

test("stages are added up to what people ask for", () => {
  const stages = [["schedule", 2_000], ["launch", 300_000], ["work", 900_000], ["commit", 20_000], ["leave", 5_000]].map(([name, micros]) => ({ name: String(name), micros: Number(micros) }));
  expect(spans({ stages, steps: [step] })).toEqual({ waits: 2, launches: 300, works: 900, commits: 25 });
});

test("without stages all time is work", () => {
  expect(spans({ steps: [step] })).toEqual({ waits: 0, launches: 0, works: 700, commits: 0 });
});

test("an axis has a few round moments, and its unit once", () => {
  expect(ticks(41_200).map((it) => it.text)).toEqual(["0 s", "10", "20", "30", "40"]);
  expect(ticks(320).map((it) => it.text)).toEqual(["0 ms", "100", "200", "300"]);
  expect(ticks(3 * 3_600_000).map((it) => it.text)).toEqual(["0 h", "1", "2", "3"]);
  expect(ticks(1_300).map((it) => it.text)).toEqual(["0 s", "0.5", "1"]);
  expect(ticks(1).map((it) => it.text)).toEqual(["0 ms", "1"]);
});
