@contract("contracts/People.java")
Scenario: S
  @source("csv://people.csv", contract="Person", name="people")
  @step("mask", key="no such/name", from="people")
  @sink("json://a.json")
