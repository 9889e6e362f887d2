import { expect, it } from "vitest";
import { byStatus, reused, selectParts, type Part } from "../../src/execution/task";
import { findDataset } from "../../src/lineage/datasets";
import type { Dataset } from "../../src/model";

function part(name: string, status: Part["status"], run = "now"): Part {
  return { id: name, name, kind: "model", status, millis: 0, rows: null, dataset: null, inputs: [], run };
}

const PARTS = [part("raw", "succeeded", "before"), part("Orders", "succeeded"), part("sales", "skipped", "before"), part("unique_orders", "failed")];
const names = (status: string, name: string) => selectParts(PARTS, "now", status, name).map((one) => one.name);

it("failures come first, and reused results last", () => {
  expect(names("", "")).toEqual(["unique_orders", "sales", "Orders", "raw"]);
  expect(byStatus(PARTS)).toEqual([["failed", 1], ["skipped", 1], ["succeeded", 2]]);
  expect(PARTS.map((one) => reused(one, "now"))).toEqual([true, false, false, false]);
});

it("parts are filtered by status and by name, ignoring case", () => {
  expect(names("", " ORD")).toEqual(["unique_orders", "Orders"]);
  expect(names("succeeded", "ord")).toEqual(["Orders"]);
});

it("the table of a part is found by its address, or by another name in lineage", () => {
  const all = ["mart.orders", "orders"].map((name) => ({ uri: `postgres://db:5432/shop.${name}`, address: `postgres://db:5432/shop/${name}`, aliases: name === "orders" ? ["postgres://db:5432/shop.public.orders"] : [], writers: [], readers: [] }) as unknown as Dataset);
  expect(["shop/mart", "shop.public", "shop/other"].map((schema) => findDataset(all, `postgres://db:5432/${schema}.orders`))).toEqual([...all, undefined]);
});
