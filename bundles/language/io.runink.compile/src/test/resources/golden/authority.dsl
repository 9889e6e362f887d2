@contract("contracts/People.java")
Scenario: S
  @source("csv://people.csv", contract="Person", name="people", hosts=["db.example.org:5432", "10.0.0.1:80"], secrets="password")
  @step("HidePeople", from="people")
  @sink("json://a.json", hosts="127.0.0.1:8080", name="a")
