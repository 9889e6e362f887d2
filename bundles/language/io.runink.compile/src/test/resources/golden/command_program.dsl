@contract("contracts/Shop.java")
@parameter("country", default="DE")
Scenario: S
  @source("csv://a.csv", contract="Order")
  @step("command", run=["curl", "{api.url}/a", "https://example.org/b", "-o/tmp/c", "/run/secrets/key", "select 1/2", "scripts/"], files=["scripts/"], connections=["api"], hosts=["example.org:443"], secrets=["key"], env=["TOKEN={secret:token}", "C={country}"], contract="Order")
  @sink("json://all.json")
