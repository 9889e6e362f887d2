import { describe, expect, it } from "vitest";
import { brief, bytes, cell, count, duration, file, many, percent, plain, quoted } from "../../src/text";

const spaced = (text: string) => text.replaceAll("\u202f", " ");

describe("numbers", () => {
  it.each([[0, "0"], [999, "999"], [1000, "1 000"], [1_234_567, "1 234 567"], [null, "–"], [undefined, "–"]])("%j is written %j", (value, text) => {
    expect(spaced(count(value))).toBe(text);
  });

  it("have their word in one or many", () => {
    expect([many(0, "run"), many(1, "run"), many(2, "run")]).toEqual(["0 runs", "1 run", "2 runs"]);
  });

  it.each([[0, "0 B"], [1023, "1023 B"], [1024, "1 KiB"], [1536, "1.5 KiB"], [1_048_575, "1 MiB"], [5e8, "477 MiB"], [2 ** 60, "1048576 TiB"]])("%d bytes are %j", (value, text) => {
    expect(bytes(value)).toBe(text);
  });

  it.each([
    [0, "0 ms"], [999.4, "999 ms"], [999.6, "1.0 s"], [41_230, "41.2 s"], [119_990, "2 min 00 s"], [179_700, "3 min 00 s"],
    [7_199_900, "2 h 0 min"], [90_000_000, "25 h 0 min"], [172_800_000, "2 days"],
  ])("%d ms are %j", (value, text) => {
    expect(duration(value)).toBe(text);
  });

  it.each([[0, 10, "0 %"], [1, 10_000, "under 0.1 %"], [5, 100, "5.0 %"], [38, 100, "38 %"], [9_999, 10_000, "over 99.9 %"], [7, 7, "100 %"], [0, 0, "0 %"]])("%d of %d are %j", (part, whole, text) => {
    expect(spaced(percent(part, whole))).toBe(text);
  });
});

describe("text of others", () => {
  it.each([
    ["a\u0000b\tc\n", "a␀b␉c␊"], ["\u202egnp.exe", "⟨202E⟩gnp.exe"], ["pay\u200bpal", "pay⟨200B⟩pal"], ["soft\u00adhyphen", "soft⟨00AD⟩hyphen"],
    ["\u001b[31m", "␛[31m"], ["<b>&amp;</b>", "<b>&amp;</b>"], ["=HYPERLINK(1)", "=HYPERLINK(1)"], ["naïve 日本 👩‍🔬", "naïve 日本 👩‍🔬"],
  ])("%j is shown as %j", (text, shown) => {
    expect(plain(text)).toBe(shown);
  });

  it("shows values as their file has them", () => {
    expect([cell("1"), cell(1.5), cell(true), cell({ a: ["\u0007"] })]).toEqual(["1", "1.5", "true", '{"a":["\\u0007"]}']);
  });

  it.each([["runs", "runs"], ["a b", "'a b'"], ["it's", `'it'\\''s'`], ["", "''"], ["$(reboot)", "'$(reboot)'"], ["a;b", "'a;b'"]])("%j is one word of a shell: %s", (word, text) => {
    expect(quoted(word)).toBe(text);
  });

  it("names a file by its end, and a thing by what tells it apart", () => {
    expect(["csv:///w/eu/*.csv", "csv://us/*.csv", "csv://*.csv", "json://out/{day}/a.json"].map(file)).toEqual(["eu/*.csv", "us/*.csv", "*.csv", "out/{day}/a.json"]);
    expect([file("csv://in/trades.csv?x=1"), file("json://out/"), file("kafka://"), brief("20261220-1-7f3a"), brief("sha256:0123456789abcdef")]).toEqual(["trades.csv", "out", "kafka:", "7f3a", "sha256:0123…cdef"]);
  });
});
