import { describe, expect, it } from "vitest";
import { meaning, summary, typeName } from "../../src/rules";

const rule = (name: string, columns: string[], parameters: Record<string, string[]> = {}) => ({ id: `x.${name}`, name, action: "QUARANTINE", kind: "value", columns, parameters });

describe("a rule in words", () => {
  it.each([
    [rule("required", ["id"]), "id is required"],
    [rule("unique", ["id", "day"]), "id, day is unique"],
    [rule("one-of", ["desk"], { values: ["fx", "rates"] }), "desk is one of fx, rates"],
    [rule("greater-than", ["price"], { value: ["0"] }), "price is greater than 0"],
    [rule("row-count", [], { min: ["5"], max: ["9"] }), "the dataset: row count min 5, max 9"],
    [rule("iban-of-bank", ["account"]), "account: iban of bank"],
    [rule("one-of", ["desk"], { values: ["\u202efx"] }), "desk is one of ⟨202E⟩fx"],
  ])("%j", (it, text) => {
    expect(meaning(it)).toBe(text);
  });
});

it.each([
  [rule("length", ["name"], { max: ["40"], min: ["0"] }), "length at most 40"],
  [rule("length", ["name"], { max: ["2147483647"], min: ["2"] }), "length at least 2"],
  [rule("length", ["name"], { max: ["3"], min: ["2"] }), "length 2 to 3"],
  [rule("required", ["name"], { blank: ["true"] }), "required, but may be blank"],
  [rule("unique", ["id", "day"]), "id, day is unique"],
  [rule("iban-of-bank", ["account"]), "iban of bank"],
])("summarizes %j next to its column", (it, text) => {
  expect(summary(it)).toBe(text);
});

it("formats nested types", () => {
  expect(typeName({ kind: "list", element: { kind: "list", element: "string" } })).toBe("list<list<string>>");
});
