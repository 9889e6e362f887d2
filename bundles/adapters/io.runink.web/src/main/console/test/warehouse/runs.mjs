import assert from "node:assert/strict";

const CALENDAR = "#/schedule/shop/archive-returns";
// A waiting task needs no slice, and remains pending until it is cancelled.
const WAITING = `@parameter("region", default="north", values=["north", "south"])
Scenario: Await delivery
  @task("wait", file="herds/shop/{region}/{day}.csv")
`;

const button = (page, name) => page.getByRole("button", { name, exact: true });

async function confirm(page, action, outcome) {
  await button(page, action).click();
  await button(page, "Confirm").click();
  await page.getByText(outcome, { exact: true }).waitFor();
}

export default async function ({ test, inspect, warehouse }) {
  await test("a viewer sees why a partition failed, and cannot start it", "viewer", async (page) => {
    await page.goto("#/pipelines");
    await page.getByRole("row", { name: /1 failed partition/ }).getByRole("link", { name: "Archive returns" }).click();
    await page.locator(".failed-partitions").getByRole("link", { name: "2026-03-02" }).click();
    await page.locator(".partition-detail").getByText("2026-03-02.csv").waitFor();
    await button(page, "Select 1 failed").click();
    for (const name of ["Backfill 1 partition", "Run now"]) assert.ok(await button(page, name).isDisabled(), name);
  });

  await test("a backfill runs only the selected partitions, and a success clears the failure", "engineer", async (page) => {
    await page.goto(CALENDAR);
    await button(page, "2026-03-05: missing").click();
    await page.getByText(/A run cannot start now.*2026-03-05.csv/).waitFor();
    await button(page, "2026-03-02: failed").click();
    await inspect(page, "calendar");
    await warehouse.shell("cp herds/shop/days/2026-03-0{1,2}.csv");
    await confirm(page, "Backfill 2 partitions", "2 of 2 backfills started");
    for (const name of ["2026-03-02: completed", "2026-03-04: missing", "2026-03-05: failed"]) await button(page, name).waitFor();
    assert.deepEqual((await warehouse.get("deployments/archive-returns")).failures.latest.map((it) => it.partition), ["2026-03-05"]);
  });

  await test("the run dialog shows the resolved datasets, and what prevents a start", "engineer", async (page) => {
    const dialog = page.getByRole("dialog");
    await page.goto(CALENDAR);
    await button(page, "Run now").click();
    await dialog.getByLabel("Partition").fill("2026-03-05");
    await dialog.getByRole("row", { name: "Replaces csv://herds/shop/archive/2026-03-05.csv" }).waitFor();
    assert.ok(await button(page, "Start run").isDisabled());
    await page.goto("#/schedule/shop/build-marts");
    await button(page, "Run now").click();
    await dialog.getByLabel("vip_revenue").fill("<b>much</b>");
    await dialog.getByText("is '<b>much</b>', expected a number").waitFor();
    await page.goto("#/schedule/shop/nightly");
    await button(page, "Run now").click();
    await dialog.getByRole("row", { name: /Replaces postgres:.*staging.segments/ }).waitFor();
    await inspect(page, "run-dialog");
  });

  await test("a run started in the dialog has its parameters, partition and user", "engineer", async (page) => {
    await warehouse.write("drafts/await.dsl", WAITING);
    await warehouse.shell("runi run --scenario drafts/await.dsl --partition 2026-04-01 --env prod --detach");
    await page.goto("#/pipelines/shop/Await%20delivery");
    await button(page, "Run now").click();
    await page.getByLabel("Partition").fill("2026-04-02");
    await page.getByLabel("region").selectOption("south");
    await page.getByText("herds/shop/south/2026-04-02.csv").waitFor();
    await button(page, "Start run").click();
    await page.waitForURL(/#\/runs\//);
    const { parameters, partition, trigger, user } = await warehouse.get(`runs/${page.url().split("/").at(-1)}`);
    assert.deepEqual([parameters, partition, trigger, user], [{ region: "south" }, "2026-04-02", "manual", "engineer@example.com"]);
  });

  await test("runs are filtered, cancelled and retried, and each failure is reported", "engineer", async (page) => {
    const { runs } = await warehouse.get("runs");
    for (const kind of ["hook", "file", "dataset", "stale", "backfill"]) assert.ok(runs.some((it) => it.trigger === kind), kind);
    await page.goto("#/runs?pipeline=Await+delivery");
    await page.getByLabel("Select all on this page").check();
    await confirm(page, "Cancel 2 runs", "2 of 2 runs cancelled");
    await page.getByLabel("Select all on this page").check();
    await page.route("**/retry", (route) => route.continue({ url: `${warehouse.url}api/v1/runs/20200101-0/retry` }), { times: 1 });
    await confirm(page, "Retry 2 runs", "1 of 2 retries started");
    await page.locator(".bulk-report").getByText(/Await delivery, run .*was not found/).waitFor();
    await inspect(page, "run-list");
    await page.getByRole("link", { name: "engineer@example.com" }).first().click();
    await page.getByText("2 of 2 runs", { exact: true }).waitFor();
    await page.getByLabel("Trigger").selectOption("retry");
    await page.getByText("1 of 1 run", { exact: true }).waitFor();
    await page.getByLabel("Select all on this page").check();
    await confirm(page, "Cancel 1 run", "1 of 1 runs cancelled");

    const [{ parent }] = (await warehouse.get("runs?trigger=retry&pipeline=Await+delivery")).runs;
    await page.goto("#/runs?pipeline=Await+delivery&trigger=manual");
    await page.locator(`tr:has(a[href*="${parent}"])`).getByRole("checkbox").check();
    await confirm(page, "Retry 1 run", "0 of 1 retries started");
    await page.locator(".bulk-report").getByText(/was already repeated by run/).waitFor();
  });
}
