import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { until } from "./fixture.mjs";

/** The failing line of the traceback. Its markup must stay text. */
const FAILING_LINE = '.groupby("<b>customer</b>"';

/** Prints 100,000 lines, and then continues slowly until the test cancels it. */
const PROGRAM = `import sys, time
sys.stdin.read()
for i in range(1, 100_001):
    print(f"INFO scored item [{i}] with model 2026-03 in {i * 7919 % 1000} microseconds", file=sys.stderr)
for i in range(1200):
    print("heartbeat", i, file=sys.stderr, flush=True)
    time.sleep(0.5)
`;

const scenario = (name, steps) => `@contract("contracts/shop.yaml")
Scenario: ${name}
  @source("postgres://{shop}/products", contract="Products", name="products")
  ${steps}
  @sink("csv://herds/shop/live/declared.csv", name="export")
`;

const line = (page, text) => page.locator(".output-line", { hasText: text }).last();
const node = (page, text) => page.locator(".diagram").getByRole("button", { name: text });

/** Waits until a line is on the screen, without scrolling to it. */
function onScreen(page, text) {
  return page.waitForFunction((wanted) => [...document.querySelectorAll(".output-line")].some((it) => {
    const { top, height } = it.getBoundingClientRect();
    return it.textContent.includes(wanted) && it.contains(document.elementFromPoint(100, top + height / 2));
  }), text);
}

async function failures({ test, inspect, warehouse }) {
  const alert = await until("the workflow's alert arrives", async () => (await warehouse.alerts()).find((it) => it.data.about === "nightly")?.data);
  const workflow = await warehouse.get(`workflows/${alert.run}`);

  await test("an alert's link opens at the traceback, and the failed step is marked", "engineer", async (page) => {
    await page.goto(alert.url);
    await node(page, /python.*Failed/).waitFor();
    await onScreen(page, FAILING_LINE);
    await inspect(page, "run-failed");
    await node(page, /Read/).click();
    await page.getByText("No output is stored for this step").waitFor();
  });

  await test("the traceback is on the screen of a phone", "engineer", async (page) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(alert.url);
    await onScreen(page, FAILING_LINE);
  });

  await test("without run.output, the output is neither shown nor requested", "viewer", async (page, errors) => {
    page.on("request", (it) => /\/api\/.*\/output/.test(it.url()) && errors.push(it.url()));
    await page.goto(alert.url);
    await page.getByText("requires the run.output permission").waitFor();
    await node(page, /python.*Failed/).waitFor();
    assert.ok(!(await page.locator("main").innerText()).includes(FAILING_LINE));
  });

  await test("a workflow opens at the traceback, and is retried from the failed scenario", "engineer", async (page) => {
    assert.deepEqual(workflow.scenarios.at(-1).requires, [{ scenario: "Publish segments", on: "failure" }]);
    await page.goto(`#/runs/${workflow.id}`);
    await node(page, /Segment customers.*Failed/).waitFor();
    await onScreen(page, FAILING_LINE);
    await inspect(page, "workflow-failed");
    await node(page, /Publish segments/).click();
    await page.getByRole("heading", { name: "Publish segments" }).waitFor();
    await page.goto(alert.url);
    await page.getByRole("heading", { level: 1, name: /Segment customers/ }).waitFor();
    await page.getByRole("button", { name: "Retry from failed scenario" }).click();
    await page.getByText(`attempt ${workflow.attempt + 1}`).waitFor();
    await page.getByRole("button", { name: "Retry from failed scenario" }).waitFor();
    const { scenarios } = await warehouse.get(`workflows/${workflow.id}`);
    assert.equal(scenarios[0].run, workflow.scenarios[0].run);
    assert.notEqual(scenarios[1].run, workflow.scenarios[1].run);
  });
}

async function runs({ test, inspect, warehouse }) {
  const start = async (name, steps) => {
    await warehouse.write("drafts/live.dsl", scenario(name, steps));
    return JSON.parse(await warehouse.shell("runi run --scenario drafts/live.dsl --output export=csv://herds/shop/live/actual.csv --env prod --detach --json")).run;
  };

  await test("an active run shows its throughput, and 100,000 lines are followed, searched and downloaded", "engineer", async (page) => {
    await warehouse.write("steps/score.py", PROGRAM);
    await page.goto(`#/runs/${await start("Score products", '@step("command", run=["python3", "steps/score.py"], wire="jsonl", contract="Products", name="score")')}`);
    await node(page, /products.* [1-9]\d* out, \S+ rows\/s/).waitFor();
    await node(page, /Write actual.csv/).waitFor();
    const beat = Number((await line(page, "heartbeat").innerText()).split(" ").at(-1));
    await line(page, `heartbeat ${beat + 2}`).waitFor();
    await page.getByLabel("Search the output").fill("SCORED item");
    await page.getByText(/Match 1 of 100\s000/).waitFor();
    await page.keyboard.press("Shift+Enter");
    await onScreen(page, "[100000]");
    await page.getByLabel("Search the output").fill("[54321]");
    await onScreen(page, "[54321]");
    assert.ok((await page.locator(".output-line").count()) < 200);
    await inspect(page, "run-active");
    const [download] = await Promise.all([page.waitForEvent("download"), page.locator(".output-download").click()]);
    assert.equal((await readFile(await download.path(), "utf8")).match(/^\S+ score \| INFO scored/gm).length, 100_000);
    await page.getByLabel("Follow").check();
    await line(page, "heartbeat").waitFor();
    await page.getByRole("button", { name: "Cancel" }).click();
    await page.getByRole("group", { name: /Cancel this run/ }).getByRole("button", { name: "Cancel" }).click();
    await page.getByRole("button", { name: "Retry" }).waitFor();
  });

  await test("a run explains why it wrote more rows than it read", "viewer", async (page) => {
    await page.goto(`#/runs/${await start("Copy products", '@sink("csv://herds/shop/live/copy.csv", name="copy")')}`);
    await page.getByText(/“products” sent rows to more than one step \(\+\d+\)/).waitFor();
    assert.doesNotMatch(await page.locator("main").innerText(), /declared\.csv/);
    await inspect(page, "run-completed");
    await page.getByRole("row", { name: /actual\.csv/ }).getByRole("link", { name: "lineage" }).click();
    await page.getByRole("heading", { level: 1, name: /actual\.csv/ }).waitFor();
  });
}

export default async function (harness) {
  await failures(harness);
  await runs(harness);
}
