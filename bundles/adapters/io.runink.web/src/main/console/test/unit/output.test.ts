import { afterEach, expect, it, vi } from "vitest";
import { Refused } from "../../src/api";
import { follow, type Followed, type Page } from "../../src/execution/follow";
import { append, applicationUrl, asText, EMPTY, isError, pattern, search } from "../../src/execution/lines";

const line = (text: string, omitted = 0) => ({ at: "2026-03-01T00:00:00Z", step: "load", text, omitted });
const page = (text: string, changes: Partial<Page> = {}): Page => ({ run: "r", lines: [line(text)], next: text, more: false, finished: false, unreachable: [], ...changes });

afterEach(() => vi.useRealTimers());

/** Follows scripted responses, and aborts when none are left. */
async function followed(responses: (Page | Error)[]) {
  vi.useFakeTimers();
  const stop = new AbortController();
  const requests: unknown[] = [];
  const updates: Followed[] = [];
  const read = (parameters: unknown) => {
    requests.push(parameters);
    if (responses.length === 0) stop.abort();
    const response = responses.shift() ?? page("late");
    return response instanceof Error ? Promise.reject(response) : Promise.resolve(response);
  };
  await Promise.all([follow(read, "load", (update) => updates.push(update), stop.signal), vi.runAllTimersAsync()]);
  return { requests, updates, texts: updates.map(({ lines }) => lines.map(({ text }) => text).join("")) };
}

it("shows the tail first, and each line once despite a lost connection", async () => {
  const { requests, updates, texts } = await followed([page("b"), page("a", { more: true }), page("b"), new Error(), page("c", { finished: true })]);
  expect(requests).toEqual([{ step: "load", tail: 200 }, { after: "" }, { after: "a" }, { after: "b" }, { after: "b" }]);
  expect(texts).toEqual(["b", "ab", "ab", "abc"]);
  expect(updates.map((update) => update.loading)).toEqual([true, false, false, false]);
  expect(updates.map((update) => update.problem?.status)).toEqual([undefined, undefined, 0, undefined]);
});

it("waits for an unreachable node after the run has finished", async () => {
  const { updates } = await followed([page("a"), page("a", { finished: true, unreachable: ["n2"] }), page("b", { finished: true })]);
  expect(updates.map((update) => update.unreachable)).toEqual([[], ["n2"], []]);
});

it("does not repeat a denied request", async () => {
  expect((await followed([new Refused({ status: 403, detail: "denied" })])).requests).toHaveLength(1);
});

it("ignores a response that arrives after the page was left", async () => {
  expect((await followed([page("a"), page("a")])).texts).toEqual(["a", "a"]);
});

it("counts the oldest lines that exceed the capacity", () => {
  const full = append(EMPTY, [line("a"), line("b"), line("c")], 300);
  expect(append(full, [line("d")], 300)).toMatchObject({ lines: [line("c"), line("d")], dropped: 2 });
});

it("a download shows gaps and notes", () => {
  expect(asText(append(EMPTY, [line("end", 7)]).lines, ["Incomplete."]))
    .toBe("# Incomplete.\n2026-03-01T00:00:00Z load | … 7 lines omitted …\n2026-03-01T00:00:00Z load | end\n");
});

it.each([["KEY[", [0]], [".", [1]], ["\\ - (", [1]], ["", []]])("searches for '%s' literally", (text, expected) => {
  expect(search([line("key[0]"), line("a.b \\ - (")], pattern(text))).toEqual(expected);
});

it("links only the first application of a run on an engine, and only with a plain HTTP URL", () => {
  const printed = (...values: string[]) => values.map((value) => line(`Engine application: ${value}`));
  const url = "http://driver.example:4040";
  expect(applicationUrl("spark", printed(url))).toBe(url);
  expect(applicationUrl("", printed(url))).toBeUndefined();
  for (const first of ["app-1", "javascript:void(0)", "http://driver.example@other.example"]) expect(applicationUrl("spark", printed(first, url))).toBeUndefined();
});

it("recognizes errors, but not mentions of them", () => {
  expect(["KeyError: 'a'", "java.io.IOException", "12:00 ERROR x", "0 errors", "except KeyError:"].map(isError)).toEqual([true, true, true, false, false]);
});
