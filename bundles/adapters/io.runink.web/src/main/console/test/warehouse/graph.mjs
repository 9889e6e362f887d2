import assert from "node:assert/strict";

const node = (page, name) => page.locator(".diagram").getByRole("button", { name });

export default async function ({ test, inspect, warehouse }) {
  await test("the graph shows state and freshness, zooms, and works with the keyboard", "viewer", async (page) => {
    await page.goto("#/graph");
    for (const name of [/^Segment customers, Failed/, /^Archive returns, Incomplete/, /raw\.order_items, Incomplete/, /raw\.orders, Current/, /staging\.segments, Failed/]) await node(page, name).waitFor();
    await inspect(page, "graph");

    await node(page, /staging\.orders/).focus();
    for (const key of ["ArrowRight", "Enter"]) await page.keyboard.press(key);
    await page.locator("aside").getByRole("heading", { name: "Segment customers" }).waitFor();
    const width = async () => (await node(page, /^Build marts/).boundingBox()).width;
    const before = await width();
    await page.keyboard.press("+");
    assert.ok((await width()) > before);
    await page.getByRole("button", { name: "Fit" }).click();
    assert.ok(await page.locator(".diagram-view").evaluate((it) => it.scrollWidth === it.clientWidth && it.scrollHeight === it.clientHeight));
  });

  await test("a large graph renders the nodes that scrolling or the keyboard reaches", "viewer", async (page) => {
    const sample = (await warehouse.get("datasets")).datasets.find((it) => it.writers.length > 0);
    // The graph omits unused datasets. An unknown pipeline adds no node.
    const writers = [{ ...sample.writers[0], pipeline: "Unknown", inputs: null, former: false }];
    const uri = (i) => `file:///lake/${i}.csv`;
    const datasets = Array.from({ length: 1000 }, (_, i) => ({ ...sample, uri: uri(i), writers, readers: [], includes: i === 0 ? [uri(999)] : [] }));
    await page.route("**/api/v1/datasets", (route) => route.fulfill({ json: { datasets } }));
    await page.goto("#/graph");
    await node(page, /^0\.csv/).focus();
    assert.equal(await node(page, /^999\.csv/).count(), 0);
    await page.keyboard.press("ArrowLeft");
    await node(page, /^999\.csv/).and(page.locator(":focus")).waitFor();
    await node(page, /^998\.csv/).waitFor();
    await page.getByRole("button", { name: "Fit" }).click();
    await page.locator(`[data-node="${uri(500)}"]`).waitFor({ state: "attached" });
  });

  await test("the graph is filtered to personal data, and leads to a masked column's source", "viewer", async (page) => {
    await page.goto("#/graph");
    await page.getByRole("combobox", { name: "Show" }).selectOption("Personal data");
    await node(page, /raw\.customers.*personal/).click();
    assert.equal(await node(page, /products/).count(), 0);
    await inspect(page, "graph-personal");
    await page.getByRole("link", { name: "email", exact: true }).click();
    await node(page, /^email, .*raw\.customers, masked/).waitFor();
    await node(page, /^email, shop\..*customers$/).waitFor();
    await page.getByRole("cell", { name: /, from .*email/ }).first().waitFor();
  });

  await test("search, a dataset and a contract lead from a column to its sources in one click", "viewer", async (page) => {
    const source = node(page, /^quantity, shop\..*order_items/);
    const search = async (text, name) => {
      await page.keyboard.press("Control+k");
      await page.getByRole("combobox", { name: "Search" }).fill(text);
      await page.getByRole("option", { name }).first().click();
    };
    await page.goto("#/datasets");
    await inspect(page, "datasets");
    await search("daily revenue", /^revenue\s*column of/);
    await source.waitFor();
    await inspect(page, "graph-column");

    await search("daily_revenue", /dataset in shop/);
    await page.getByRole("link", { name: "Show in graph" }).waitFor();
    await inspect(page, "dataset");
    await page.getByRole("link", { name: "revenue", exact: true }).click();
    await source.waitFor();

    await search("items contract", /contract in shop/);
    await page.getByRole("link", { name: "quantity", exact: true }).click();
    await source.waitFor();
  });

  await test("a rejected row can be corrected on a phone, even if its run is no longer listed", "engineer", async (page) => {
    const { run } = (await warehouse.get("runs")).runs.find((it) => it.rows?.quarantined > 0);
    await page.route(/\/api\/v1\/runs(\?|$)/, (route) => route.fulfill({ json: { runs: [], total: 0, next: null } }));
    await page.goto(`#/quarantine?run=${run}`);
    const field = page.locator(".mend input").first();
    await field.waitFor();
    await inspect(page, "quarantine");
    await page.setViewportSize({ width: 390, height: 844 });
    await page.locator(".fix .broke").first().evaluate((it) => (it.textContent = "a long rejected value ".repeat(5)));
    const { x, width } = await field.boundingBox();
    assert.ok(x + width <= 390, `the field ends at ${x + width} px`);
  });

  await test("a column of a partitioned dataset is traced in both directions", "viewer", async (page) => {
    await page.goto("#/graph?focus=days/*.csv&column=sender");
    await node(page, /^sender, (archive\/)?2026-03-0/).click();
    await page.getByText("column of archive/*.csv").waitFor();
    await node(page, /^sender, (days\/)?2026-03-0/).waitFor();
  });
}
