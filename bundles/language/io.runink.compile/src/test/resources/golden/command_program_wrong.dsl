@contract("contracts/Shop.java")
Scenario: S
  @source("csv://a.csv", contract="Order")
  @step("command", name="a", run=["curl", "-u{secret:key}", "{api.password}", "{api.hots}"], connections=["api", "{dw}"], secrets=["key"], contract="Order")
  @step("command", name="b", run=["sh"], env=["A", "1=hush", "RUNI_X=1", "B=1", "B=2", "C={secret:No}", "D={dw.host}", "LD_PRELOAD=a.so", "ENV=prod"], contract="Order")
  @step("command", name="c", run=["sh"], files=["../", "/etc/", "none/", ".runink/", "secrets/finance/db"], contract="Order")
  @sink("json://all.json")
