@contract("contracts/Labels.java")
@herd("broken")
Scenario: S
  @source("csv://people.csv", contract="Person", name="people")
  @sink("json://a.json")
