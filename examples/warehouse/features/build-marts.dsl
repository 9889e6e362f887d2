@contract("contracts/marts.yaml")
@golden("golden/build-marts")
@parameter("vip_revenue", type="decimal(9,2)",
           description="The revenue that makes a customer a VIP")
@on(dataset="postgres://{warehouse}/raw.order_items")
Scenario: Build marts
  @source(ref="raw.customers", name="customers")
  @source(ref="raw.products", name="products")
  # A reference accepts whatever the load writes, but the models rely on the list of statuses.
  @source("postgres://{warehouse}/raw.orders", contract="RawOrders", name="orders")
  @source(ref="raw.order_items", name="items")
  @source(ref="raw.returns", name="returns")
  @step("sql", name="sales", file="models/sales.sql", from=["orders", "items", "returns"])
  @step("sql", name="daily", file="models/daily_revenue.sql", from=["sales", "products"])
  @step("sql", name="value", file="models/customer_value.sql", from=["sales", "customers"])
  @sink("postgres://{warehouse}/marts.daily_revenue", name="daily-revenue", from="daily",
        mode="replace")
  @sink("postgres://{warehouse}/marts.customer_value", name="customer-value", from="value",
        mode="replace")
  @dlq("json://{rejected}/build-marts.json")
