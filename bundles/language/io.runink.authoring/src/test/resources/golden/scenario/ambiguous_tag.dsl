Scenario: Model
  @step("x")
@requires("Load", on="failure")
Scenario: Clean up
