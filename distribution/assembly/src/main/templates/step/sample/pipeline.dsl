Feature: Pets
  Sample rows for @NAME@ to process.

@HERD@@contract("@PROJECT@/sample/Pets.java")
Scenario: Process pets
  @source("csv://@PROJECT@/sample/rows.csv", contract="Pet")
  @step("@NAME@", "name")
  @sink("json://@PROJECT@/sample/out/pets.json")
  @dlq("json://@PROJECT@/sample/out/rejected.json")

  Given the pets of the neighborhood
