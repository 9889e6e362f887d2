import { expect, test } from "vitest";
import { inboxOf, parseFileName, setPersonal, setTrigger, trigger, uploadName } from "../../src/author/edits";

const draft = {
  herd: "main",
  name: "orders",
  contract: 'record Orders(\n  // always one of "a", "b"\n  @Required String handle,\n  String city) {}\n',
  scenario: '@every(1h)\nScenario: orders\n  @source("csv://in.csv")\n  @sink("csv://out.csv")\n',
};

test.each([
  ["Café Orders 2026-03-01.CSV", "cafe-orders", "csv"],
  ["2026.03.sales.csv.gz", "sales", "csv.gz"],
  ["売上.xlsx", "data", "xlsx"],
  ["export", "export", ""],
])("the file %s names the pipeline %s", (file, name, extension) => {
  expect(parseFileName(file)).toEqual({ name, extension });
});

test("marking a column masks it, and removes the comment that lists its values", () => {
  const one = setPersonal(draft, { name: "handle", line: 3 }, true);
  const both = setPersonal(one, { name: "city", line: 3 }, true);
  expect(both.contract).toBe("record Orders(\n  @Pii @Required String handle,\n  @Pii String city) {}\n");
  expect(both.scenario).toContain('  @step("mask", ["handle", "city"])\n  @sink');
  expect(setPersonal(both, { name: "city", line: 3 }, false)).toEqual(one);
  expect(setPersonal(one, { name: "handle", line: 2 }, false).scenario).toBe(draft.scenario);
});

test("a trigger replaces the earlier ones", () => {
  expect(trigger(setTrigger(`@on(hook="a")\n${draft.scenario}`, '@on(file="$&")'))).toBe('@on(file="$&")');
});

test("only sources in the herd's inbox accept uploads", () => {
  expect(inboxOf("main", "csv://herds/main/inbox/a/*.csv.gz")?.pattern).toBe("inbox/a/*.csv.gz");
  for (const path of ["other/inbox/a.csv", "main/out/a.csv", "main/inbox/{day}.csv", "main/inbox/../a.csv"]) {
    expect(inboxOf("main", `csv://herds/${path}`)).toBeNull();
  }
});

test("an upload adds a file to a directory, and replaces a single file", () => {
  expect(uploadName({ herd: "main", pattern: "inbox/a/*.csv" }, new Date(1))).toBe("inbox/a/19700101T000000001Z.csv");
  expect(uploadName({ herd: "main", pattern: "inbox/a.csv" }, new Date(1))).toBe("inbox/a.csv");
});
