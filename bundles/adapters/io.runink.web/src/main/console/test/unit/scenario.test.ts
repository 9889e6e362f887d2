import { expect, test } from "vitest";
import { lines } from "../../src/scenario";

const text = `# Shop
Feature: Sales

@herd("shop")
Scenario: Bronze
  @source("csv://orders.csv", name="orders")
  @step("derive", name="priced", amount="price * 2")
  @step("Check")
  @sink("json://bronze.json", name="bronze")
  @dlq("json://bronze.json.refused")

@herd("shop")
Scenario: Silver
  @source("json://bronze.json")
`;
const nodes = [{ name: "orders", uri: "csv://orders.csv" }, { name: "priced" }, { name: "Check" }, { name: "bronze", uri: "json://bronze.json" }, { name: "dlq", uri: "json://bronze.json.refused" }];
const stated = (scenario: string, of = nodes) => lines({ source: { file: "shop.dsl", text }, scenario, nodes: of }).flatMap((it) => (it.node ? [`${it.nr} ${it.node.name}`] : []));

test("each step stands at the line that states it", () => {
  expect(stated("Bronze")).toEqual(["6 orders", "7 priced", "8 Check", "9 bronze", "10 dlq"]);
});

test("other scenarios of the file are left out", () => {
  const silver = lines({ source: { file: "shop.dsl", text }, scenario: "Silver", nodes });
  expect(silver.map((it) => it.nr)).toEqual([12, 13, 14]);
  expect(lines({ source: { file: "shop.dsl", text }, scenario: "Bronze", nodes }).at(-1)?.nr).toBe(10);
});

test("without its text there is none", () => {
  expect(lines({ source: null, scenario: "Bronze", nodes })).toEqual([]);
  expect(stated("Gold")).toEqual([]);
});
