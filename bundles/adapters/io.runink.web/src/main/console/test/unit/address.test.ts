import { beforeEach, describe, expect, it } from "vitest";
import { address, go, here, opened, settle, to } from "../../src/address";

describe("the address", () => {
  beforeEach(() => go("#/"));

  it("says the whole view", () => {
    go("#/runs/20261220-1?step=read&rows=a%20b");
    expect(address.value.path).toEqual(["runs", "20261220-1"]);
    expect(address.value.query.get("rows")).toBe("a b");
  });

  it.each(["Daily positions", "a/b?c#d&e=f", "50 %", "<img src=x>", "über-täglich", "..", "a+b", " "])("keeps the name %j on its way", (name) => {
    go(to(["pipelines", "lake", name], { find: name }));
    expect(address.value.path).toEqual(["pipelines", "lake", name]);
    expect(address.value.query.get("find")).toBe(name);
  });

  it("opens although a part of it is no valid escape", () => {
    go("#/runs/50%");
    expect(address.value.path).toEqual(["runs", "50%"]);
  });

  it("keeps the herd from view to view, and nothing else", () => {
    go("#/pipelines?herd=lake&find=x");
    expect(to(["quarantine"])).toBe("#/quarantine?herd=lake");
    expect(to(["quarantine"], { herd: null })).toBe("#/quarantine");
  });

  it("says which row is open", () => {
    go("#/quarantine?run=1");
    opened("row-7")[1]();
    expect([location.hash, opened("row-7")[0], opened("row-8")[0]]).toEqual(["#/quarantine?run=1&open=row-7", true, false]);
    opened("row-7")[1]();
    expect(location.hash).toBe("#/quarantine?run=1");
  });

  it("changes one setting and leaves the others", () => {
    go("#/quarantine?run=1&rule=a");
    expect(here({ rule: null, find: "x" })).toBe("#/quarantine?run=1&find=x");
    settle({ run: "" });
    expect(address.value.query.toString()).toBe("rule=a");
  });
});
