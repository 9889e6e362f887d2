import { describe, expect, it } from "vitest";
import { adding, has, of, size, turned } from "../../src/numbers";

describe("numbers of rows", () => {
  it.each([[[3], "3"], [[9, 1, 2, 3, 5], "1-3,5,9"], [[], ""], [[2, 2, 1], "1-2"]])("%j are written %j", (rows, text) => {
    expect(of(rows)).toBe(text);
  });

  it.each([["", 3, "3"], ["3", 3, ""], ["1-5", 3, "1-2,4-5"], ["1-2,4-5", 3, "1-5"], ["1-5", 1, "2-5"], ["1-5", 5, "1-4"], ["7", 6, "6-7"]])("%j with %d chosen or left out are %j", (text, row, now) => {
    expect(turned(text, row)).toBe(now);
  });

  it("stay chosen when they are chosen again", () => {
    expect([adding("1-5", 3), adding("1-5", 6), adding("", 1)]).toEqual(["1-5", "1-6", "1"]);
  });

  it("are as many however far apart they are", () => {
    expect([size(""), size("4"), size("1-1000000,2000001")]).toEqual([0, 1, 1_000_001]);
    expect([has("1-1000000", 999_999), has("1-1000000", 1_000_001), has("", 1)]).toEqual([true, false, false]);
  });

  it.each(["x", "-", "3-", "1,,2,x-4", "1e9", "9999999999999999999"])("of the address %j that are none are left out", (text) => {
    expect(turned(text, 7).split(",")).toContain("7");
    expect(size(text)).toBeLessThanOrEqual(2);
  });
});
