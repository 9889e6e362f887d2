import assert from "node:assert/strict";

/** The screens that no other suite inspects. */
const SCREENS = ["pipelines", "pipelines/shop/Load shop", "cluster", "contracts", "contracts/customers", "schedule", "compliance", "manual"];

export default async function ({ test, inspect, warehouse }) {
  await test("Today shows a viewer the failed step, the failed partition and the undelivered alerts", "viewer", async (page) => {
    await page.goto("#/");
    for (const text of [/raised KeyError/, /1 failed partition: 2026-03-02/, /\d alerts did not reach broken/]) await page.locator(".needs").getByText(text).waitFor();
    // The marts are incomplete too, because rows of their input are in quarantine.
    assert.equal(await page.locator("h1").innerText(), "4 of 8 pipelines are healthy");
    await inspect(page, "today");

    await page.getByRole("link", { name: "RNK-CONTROL-003" }).click();
    await page.locator("h2:focus", { hasText: "RNK-CONTROL-003" }).waitFor();
    await inspect(page, "manual-error");
  });

  await test("Today calls no pipeline healthy while deployments cannot be read", "viewer", async (page) => {
    await page.route("**/api/v1/deployments*", (route) => route.fulfill({ status: 503, json: { detail: "There is no leader." } }));
    await page.goto("#/");
    await page.getByRole("heading", { name: "Pipeline health is unknown" }).waitFor();
    await page.getByText("There is no leader.").waitFor();
    await page.getByRole("link", { name: "Build marts" }).waitFor();
  });

  await test("a section that throws leaves the rest of the page", "viewer", async (page, errors) => {
    const { deployments } = await warehouse.get("deployments");
    await page.route("**/api/v1/deployments*", (route) => route.fulfill({ json: { deployments: deployments.map((it) => ({ ...it, next: null })) } }));
    await page.goto("#/");
    await page.locator("aside").getByText("This content cannot be displayed").waitFor();
    await page.getByRole("link", { name: "Build marts", exact: true }).waitFor();
    assert.match(errors.splice(0).join(), /^TypeError/);
  });

  await test("a user without a role is told so", "stranger", async (page) => {
    await page.goto("#/");
    await page.getByRole("heading", { name: "You have no access to a herd" }).waitFor();
  });

  await test("the schedule describes every kind of trigger", "viewer", async (page) => {
    await page.goto("#/schedule");
    for (const text of ["* * * UTC", "every day at", "raw.order_items is published", "inbox/*.csv arrives", "shop-closed is fired", "before its data is 12h old"]) {
      await page.getByText(text).first().waitFor();
    }
  });

  await test("the other screens are accessible and fit a phone", "administrator", async (page) => {
    for (const screen of SCREENS) {
      await page.goto(`#/${screen}`);
      await inspect(page, screen.replaceAll("/", "-"));
    }
    await page.getByRole("link", { name: "Dataset graph" }).click();
    await page.waitForFunction(() => document.querySelector("article img")?.naturalWidth > 0);
  });
}
