# Bronze stores validated orders, silver enriches them, and gold aggregates them for reports.
@contract("contracts/Shop.java")
@herd("@HERD@")
Feature: Sales of a shop
  Turns point-of-sale orders into a daily report. Each layer reads the previous layer's output;
  'runi run' runs the scenarios in dependency order.

@module(layer="gold", domain="sales")
@golden("golden/gold")
Scenario: Gold
  @source("json://lake/silver/analyst.json", contract="Sale", name="sales")
  @window(tumbling=1d, on="ordered_at", watermark=2d, late="quarantine")
  @step("aggregate", name="daily", by=["country"], revenue="sum(amount)", orders="count()")
  @sink("csv://lake/gold/daily_sales.csv", contract="DailySales", name="report", from="daily")
  @dlq("json://lake/gold/rejected.json")
  @assert("records >= 5")
  @assert("quarantined < 20 %")

@module(layer="bronze", domain="sales")
@retry(times=2, backoff=1s)
@timeout(5m)
Scenario: Bronze
  @source("csv://data/orders.csv", contract="RawOrder", name="orders")
  @step("derive", amount="unit_price * quantity")
  @sink("json://lake/bronze/orders.json", contract="Order", name="bronze")
  @dlq("json://lake/bronze/rejected.json")

  Given the orders from the point of sale
  Then currency should default to "EUR" if missing

@module(layer="silver", domain="sales")
Scenario: Silver
  @source(ref="bronze/orders.json", name="orders")
  @source("csv://data/customers.csv", contract="Customer", name="customers")
  @step("join", from=["orders", "customers"], on=["customer_id"], kind="inner")
  @step("command", run=["python3", "scripts/score.py"], wire="jsonl", contract="ScoredOrder")
  @sink("json://lake/silver/support.json" with "role=support", name="support")
  @sink("json://lake/silver/analyst.json" with "role=analyst", name="analyst")
  @sink("json://lake/silver/watch.json" when "risk == 'high'" with "role=analyst", name="watch")
  @dlq("json://lake/silver/rejected.json")

  Given orders and the customers who placed them
  When a model has scored each order
  Then support sees whom to write to, and nobody else does
