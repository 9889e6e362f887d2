@contract("contracts/People.java")
Scenario: S
  @source("csv://people.csv", contract="Person", name="people", hosts=["db.example.org", "x:99999"], secrets="Pass word")
  @step("HidePeople", from="people")
  @sink("json://a.json")
