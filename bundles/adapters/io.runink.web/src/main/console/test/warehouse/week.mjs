// A week of incidents. Each raises one alert, which leads to its repair in at most three commands.
import assert from "node:assert/strict";
import { until } from "./fixture.mjs";

/** Items 1, 21, 41 and so on are returned, and a negative quantity has the wrong sign. */
const REVENUE = `SELECT ordered_on, category, sum(abs(quantity) * i.price)
FROM orders JOIN order_items i USING (order_id) JOIN products USING (product_id)
WHERE status <> 'canceled' AND item_id % 20 <> 1 GROUP BY 1, 2 ORDER BY 1, 2`;

export default async function ({ test, inspect, warehouse }) {
  const sql = (database, statements) => warehouse.shell(`psql -XAtq -v ON_ERROR_STOP=1 ${database} <<'END'\n${statements}\nEND`);
  const load = (day) => warehouse.shell(`runi fire shop-closed --key ${day} --env prod`);
  const problems = async () => (await warehouse.alerts()).filter((it) => it.type !== "notice.recovered");
  const idle = () => until("nothing runs", async () => (await warehouse.get("dataset-states")).datasets.every((it) => !it.running));
  const follow = async (commands) => {
    assert.ok(commands.length <= 3, commands.join("\n"));
    await warehouse.shell(commands.join("\n"));
  };
  const incident = (name, kind, cause, repair) => test(name, "administrator", async (page) => {
    assert.ok(!process.exitCode, "an earlier incident was not resolved");
    const before = (await problems()).length;
    await cause();
    const alert = await until("the alert arrives", async () => (await problems())[before]);
    assert.equal(alert.type, `notice.${kind}`, alert.data.text);
    await idle();
    await repair(alert.data, page);
    await idle();
    assert.deepEqual((await warehouse.get("today")).datasets, []);
    await until("the alert is closed", async () => (await warehouse.get("notices")).notices.every((it) => it.kind === "recovered"));
    assert.deepEqual((await problems()).slice(before), [alert]);
    assert.equal(await sql("warehouse_prod", "SELECT * FROM marts.daily_revenue ORDER BY 1, 2"), await sql("shop", REVENUE));
  });

  // Without their trigger, the marts depend on a refresh.
  await warehouse.shell(`rm features/export-products.dsl
sed -i 's/^@on(dataset=.*/@on(hook="marts")/' features/build-marts.dsl
sed -i 's/^@cron.*/@on(hook="archive")/' features/archive-returns.dsl
sed -i 's/schema="evolve"/&, views="recreate"/' features/load-shop.dsl
runi apply --env prod --prune
runi refresh --env prod`);

  await incident("a bad row", "rejected", async () => {
    await sql("shop", "INSERT INTO order_items VALUES (102, 1, 1, -2, 9.95)");
    await load("monday");
  }, async ({ text, url }, page) => {
    assert.match(text, /quantity\.at-least/);
    await page.goto(url);
    await page.locator("main a[href^='#/quarantine']").first().click();
    await page.getByLabel("Correct with").fill("quantity = -quantity");
    await page.keyboard.press("Enter");
    await page.getByText("The row would now pass").waitFor();
    await page.getByRole("button", { name: "Replay 1 row" }).click();
    await page.getByText("2 datasets are now outdated").waitFor();
    await inspect(page, "replayed");
    await page.goto("#/");
    await page.getByRole("heading", { name: "3 of 4 pipelines are healthy" }).waitFor();
    await inspect(page, "today-outdated");
    await page.getByRole("link", { name: "Refresh…" }).click();
    await page.getByRole("button", { name: "Refresh", exact: true }).waitFor();
    await inspect(page, "refresh");
    await page.getByRole("button", { name: "Refresh", exact: true }).click();
    await page.getByRole("heading", { name: "All datasets are current" }).waitFor();
  });

  await incident("a late file", "failed", () => warehouse.shell("runi fire archive --key tuesday --env prod"), async ({ text, commands }) => {
    await warehouse.write(/herds\/shop\/days\/[-\d]+\.csv/.exec(text)[0], await warehouse.read("herds/shop/inbox/day1.csv"));
    await follow(commands);
  });

  await incident("a new column", "drift", async () => {
    await sql("shop", "ALTER TABLE products ADD weight bigint; UPDATE products SET weight = 7 WHERE product_id = 1");
    await load("wednesday");
  }, async ({ text, commands }) => {
    assert.match(text, /weight/);
    await follow(commands);
    assert.equal(await sql("warehouse_prod", "SELECT count(*) FROM information_schema.columns WHERE column_name = 'weight'"), "1\n");
  });

  await incident("a widened column under a view", "rejected", async () => {
    await sql("warehouse_prod", "SET ROLE runink_prod; CREATE VIEW marts.prices AS SELECT product_id, price FROM raw.products");
    await sql("shop", "ALTER TABLE products ALTER price TYPE numeric(12, 2); UPDATE products SET price = 1000000000 WHERE product_id = 2");
    await load("thursday");
  }, async ({ text, commands }) => {
    assert.match(text, /'price' of table 'products' is decimal\(12,2\)/);
    await follow(commands);
    assert.equal(await sql("warehouse_prod", "SELECT max(price) FROM marts.prices"), "1000000000.00\n");
  });

  await incident("a target outage", "failed", async () => {
    await sql("shop", "UPDATE order_items SET quantity = 9 WHERE item_id = 3; ALTER DATABASE warehouse_prod ALLOW_CONNECTIONS false");
    await load("friday");
  }, async ({ commands }) => {
    await sql("shop", "ALTER DATABASE warehouse_prod ALLOW_CONNECTIONS true");
    await follow(commands);
  });

  await incident("a bad deployment", "failed", () => warehouse.shell(`echo "AND (i.item_id <> 102 OR o.status::int > 0)" >> models/sales.sql
runi apply --env prod
runi fire marts --key saturday --env prod`), ({ text, commands }) => follow([/runi apply --back[^']*/.exec(text)[0], ...commands]));
}
