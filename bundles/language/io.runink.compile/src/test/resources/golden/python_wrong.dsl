@contract("contracts/Shop.java")
Scenario: S
  @source("csv://a.csv", contract="Order")
  @step("python", "scripts/clean.py", name="a", contract="Order")
  @step("python", "scripts/none.py:clean", name="b", contract="Order")
  @step("python", "scripts/clean.py:clean", name="c", batch=0, contract="Order")
  @sink("json://all.json")
