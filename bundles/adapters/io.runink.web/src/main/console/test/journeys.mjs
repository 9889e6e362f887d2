// Tests the console's main user journeys in a real browser:
// node journeys.mjs BROWSER CONSOLE SERVER LINK RUN REFUSED
// CONSOLE is the public URL: a proxy with a path prefix, started here, in front of SERVER. LINK
// signs the owner in; others use a provider. RUN is held, the completed run REFUSED rejected the
// prices -7 and x, the deployment by-day has partitions, and the deployment inbox has triggers and
// its own input. Prints each journey, and exits with status 1 on the first failure.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { createServer, request as ask } from "node:http";
import { createRequire } from "node:module";
import { launch } from "./chromium.mjs";
import { misfits } from "./documents.mjs";

const [browserPath, base, server, link, run, refused] = process.argv.slice(2);
const axe = await readFile(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const shots = process.env.CONSOLE_SHOTS;

const browser = await launch(browserPath);
const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, colorScheme: "light", timezoneId: "Europe/Paris" });
context.setDefaultTimeout(20_000);
const page = await context.newPage();
const foreign = [];
const broken = [];
page.on("request", (it) => new URL(it.url()).origin === new URL(base).origin || it.url().startsWith("data:") || foreign.push(it.url()));
page.on("pageerror", (it) => broken.push(it.message));
page.on("console", (it) => it.text().includes("Content Security Policy") && broken.push(it.text()));

/** A reverse proxy that strips its path prefix, as is common in companies. */
const proxy = createServer((request, response) => {
  const { pathname } = new URL(base);
  const path = request.url.startsWith(pathname) ? request.url.slice(pathname.length - 1) : request.url;
  const passed = ask(new URL(path, server), { method: request.method, headers: request.headers }, (answer) => {
    response.writeHead(answer.statusCode, answer.headers);
    answer.pipe(response);
  });
  passed.on("error", () => response.destroy());
  response.on("close", () => passed.destroy());
  request.pipe(passed);
});
await new Promise((listens) => proxy.listen(Number(new URL(base).port), "127.0.0.1", listens));

async function journey(name, does, seen = page) {
  try {
    await does();
    console.log(`ok: ${name}`);
  } catch (error) {
    console.log(`failed: ${name}\n${error.message}\nat ${seen.url()}\n${(await seen.locator("body").innerText()).slice(0, 2000)}`);
    await browser.close();
    process.exit(1);
  }
}

const open = async (path) => {
  await page.goto(`${base}#/${path}`);
  await page.locator("main h1").waitFor();
};
const main = (text) => page.locator("main").getByText(text).first();

await journey("the link signs in, once", async () => {
  await page.goto(link);
  await page.getByRole("heading", { level: 1 }).waitFor();
  assert.equal(page.url().startsWith(base), true);
  assert.doesNotMatch(page.url(), /key=/);
});

await journey("signed out, nothing is shown", async () => {
  const stranger = await (await browser.newContext()).newPage();
  await stranger.goto(`${base}#/runs/${run}`);
  await stranger.locator("input[name=login]").waitFor();
  assert.doesNotMatch(await stranger.locator("body").innerText(), /Daily positions/);
  await stranger.close();
});

await journey("an engine is named here as in a terminal", async () => {
  await open("cluster?engine=new");
  await page.getByLabel("Name", { exact: true }).fill("spare");
  await page.getByLabel("Address").fill("local:1");
  await page.getByLabel("Shared staging directory").fill("/nowhere");
  await page.getByRole("button", { name: "Save" }).click();
  await page.waitForURL(/engines\/spare/);
  await main("No herd has access to this engine yet.").waitFor();
});

await journey("the API answers what the console reads", async () => {
  const ask = async (path) => (await page.request.get(`${base}api/v1/${path}`)).json();
  const one = await ask(`runs/${run}`);
  assert.deepEqual(misfits([
    ["Identity", await ask("me")], ["Overview", await ask("today")], ["RunList", await ask("runs")], ["RunDetail", one], ["DagDescription", await ask(`dags/${one.dag}`)],
    ["QuarantinePage", await ask(`quarantine?run=${run}`)], ["DeploymentDetail", await ask("deployments/by-day")], ["BackfillList", await ask("backfills")],
    ["AlertList", await ask("notices")], ["ContractDetail", await ask("contracts/position/versions/1.0.0")],
    ["PluginList", await ask("plugins")], ["SettingList", await ask("config")], ["BarnStatus", await ask("barn")],
    ["NodeList", await ask("nodes")], ["NodeDetail", await ask("nodes/local")], ["EngineList", await ask("engines")], ["EngineDetail", await ask("engines/spare")],
    ["SliceList", await ask("slices")], ["HerdList", await ask("herds")], ["SecretList", await ask("secrets")],
    ["DeploymentList", await ask("deployments")], ["PolicyList", await ask("policies")], ["PipelineList", await ask("pipelines")], ["DatasetList", await ask("datasets")],
    ["DecisionList", await ask("decisions")], ["DatasetProfile", await ask(`runs/${run}/rows?profile=true`)],
    ["QuarantineSummary", await ask("quarantine/groups?by=rule")], ["QuarantinePage", await ask(`quarantine/${refused}`)], ["RowExplanation", await ask(`runs/${refused}/origin?output=dlq&row=1`)],
    ["RowExplanation", await ask(`runs/${refused}/origin?output=sink&row=1`)], ["OutputVerification", await ask(`runs/${refused}/verify`)], ["RunLineage", await ask(`runs/${refused}/lineage`)],
  ]), []);
});

await journey("a refused row leads to its rule and its contract; text of others stays text", async () => {
  await open(`quarantine?run=${run}`);
  await page.getByRole("button", { name: /^Details of line/ }).first().click();
  await main("<b onclick=\"alert(1)\">bold</b>").waitFor();
  assert.equal(await page.locator("main b[onclick]").count(), 0);
  await page.getByRole("link", { name: "desk.one-of" }).click();
  await page.waitForURL(/rule=desk/);
  await page.locator("main table").getByRole("link", { name: /^position 1/ }).first().click();
  await main("Columns and rules").waitFor();
});

await journey("what a policy forbids stays in sight, with the rule, and does nothing", async () => {
  const reason = "no rule permits it";
  await page.route("**/api/v1/me", async (route) => {
    const answer = await route.fetch();
    await route.fulfill({ json: { ...(await answer.json()), refused: { lake: { "run.release": reason } } } });
  });
  const asked = [];
  page.on("request", (it) => it.method() === "POST" && asked.push(it.url()));
  await open(`runs/${run}`);
  await page.reload();
  await main(`“Publish” requires the run.release permission: ${reason}.`).waitFor();
  await page.getByRole("button", { name: "Publish" }).click({ force: true });
  assert.equal(await page.getByRole("button", { name: "Publish" }).getAttribute("aria-disabled"), "true");
  assert.deepEqual(asked, []);
  await page.unroute("**/api/v1/me");
  await page.reload();
});

const SCREENS = ["", "pipelines", "pipelines/lake/Daily%20positions", "pipelines/lake/Positions%20by%20day", `runs/${run}`, `runs/${run}?with=${run}`, "quarantine", `quarantine?run=${refused}&open=row-1&rows=1`, "datasets", "datasets?rows=yes&at=csv%3A%2F%2Fout%2Fprices%2F", "contracts", "contracts/position", "schedule", "schedule/lake/inbox", "schedule/lake/by-day?fill=yes&from=2026-01-01", "plugins", "cluster", "cluster/local", "cluster/engines/spare", "access"];
for (const scheme of ["light", "dark"]) {
  await journey(`axe finds nothing on ${SCREENS.length} screens, ${scheme}`, async () => {
    await page.emulateMedia({ colorScheme: scheme });
    for (const screen of SCREENS) {
      await open(screen);
      await page.waitForFunction(() => !document.querySelector("main .load"));
      if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(axe);
      const found = await page.evaluate(async (only) => (await window.axe.run(document, { resultTypes: ["violations"], ...only })).violations.map((it) => `${it.id}: ${it.nodes.slice(0, 3).map((node) => node.html).join(" ")}`), scheme === "dark" ? { runOnly: ["color-contrast"] } : {});
      assert.deepEqual(found, [], screen);
      if (shots) await page.screenshot({ path: `${shots}/${SCREENS.indexOf(screen)}-${screen.split(/[/?]/)[0] || "today"}-${scheme}.png` });
    }
  });
}

const alice = await (await browser.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
alice.setDefaultTimeout(40_000);

await journey("a link that is opened signed out leads through the provider, and back to its view", async () => {
  await alice.goto(`${base}#/runs/${refused}?check=yes`);
  await alice.locator("input[name=login]").focus();
  await alice.keyboard.type("alice");
  await alice.keyboard.press("Tab");
  await alice.keyboard.type("any");
  await alice.keyboard.press("Enter");
  await alice.waitForURL(`${base}#/runs/${refused}?check=yes`);
  await alice.getByText(/unchanged since the run/).waitFor();
}, alice);

await journey("by keys alone: find the held run, look at its rows, publish it", async () => {
  const seen = (text) => alice.locator("main").getByText(text).first();
  await alice.keyboard.press("g");
  await alice.keyboard.press("t");
  const tabTo = async (target) => {
    for (let i = 0; i < 60 && !(await target.evaluate((it) => it === document.activeElement)); i++) await alice.keyboard.press("Tab");
  };
  // The error code loads after the list, and adds a link to the tab order.
  await seen("RNK-SLICE-024").waitFor();
  await alice.keyboard.press("j");
  await tabTo(alice.getByRole("link", { name: "View rows" }).first());
  await alice.keyboard.press("Enter");
  await alice.waitForURL(/rows=/);
  await seen("<img src=x>").waitFor();
  await tabTo(alice.getByRole("button", { name: "Publish" }));
  await alice.keyboard.press("Enter");
  await seen(/^Publish \d+ rows\?/).waitFor();
  await alice.keyboard.press("Enter");
  await seen("Completed").waitFor();
}, alice);

await journey("signing out ends the session, here and at the provider", async () => {
  // Refreshes continuously, so that a request fails while the browser is still on its way to the provider.
  await alice.evaluate(() => setInterval(() => document.dispatchEvent(new Event("visibilitychange")), 20));
  await alice.getByRole("link", { name: "Sign out" }).click();
  await alice.getByRole("button", { name: /yes/i }).click();
  await alice.waitForURL((url) => url.href.startsWith(base) || url.pathname.startsWith("/interaction"));
  await alice.goto(`${base}#/access`);
  await alice.locator("input[name=login]").waitFor();
}, alice);
await alice.close();

await journey("a run says how long it launched, worked and committed; its pipeline, what each line of its text moved", async () => {
  await page.emulateMedia({ colorScheme: "light" });
  await open(`runs/${refused}`);
  await main(/^launched in/).waitFor();
  await open("pipelines/lake/Prices");
  await page.getByRole("row", { name: /@source\("csv:\/\/prices\.csv".* 1$/ }).waitFor();
});

await journey("a row says where it came from, and its file that nobody changed it", async () => {
  await open(`runs/${refused}?rows=sink`);
  await page.getByRole("button", { name: "Origin of row 1", exact: true }).click();
  await main(/^From .*prices\.csv, line 2/).waitFor();
  await page.getByRole("link", { name: "Verify output files" }).click();
  await main(/unchanged since the run/).waitFor();
});

await journey("a pipeline that has never run is listed, with its deployment", async () => {
  await open("pipelines");
  await page.getByRole("row", { name: /^No runs Positions by day/ }).getByRole("link").click();
  await main("No runs yet").waitFor();
  await page.getByRole("link", { name: "by-day" }).waitFor();
});

await journey("a column leads to the columns that it is made of", async () => {
  await open(`datasets?at=${encodeURIComponent("csv://out/prices/")}`);
  await page.getByRole("row", { name: /^price .*prices\.csv price/ }).getByRole("link", { name: "prices.csv" }).click();
  await page.waitForURL(/at=file[^&]*%2Fprices\.csv/);
});

await journey("a run lists the files that it did not read, as text", async () => {
  await open(`runs/${run}`);
  await page.getByRole("row", { name: "“<img src=x>␊.txt” unmatched" }).waitFor();
  assert.equal(await page.locator("main img").count(), 0);
});

await journey("the URI of a partition opens its dataset", async () => {
  const { datasets } = await page.evaluate(async () => (await fetch("api/v1/datasets")).json());
  const partition = datasets.find((it) => it.uri.endsWith("/refused/*.json")).uri.replace("*", "2026-01-01");
  await open(`datasets?at=${encodeURIComponent(partition)}`);
  await page.getByRole("heading", { name: "refused/*.json" }).waitFor();
});

await journey("rejected rows are corrected, tried and replayed; their new runs complete", async () => {
  await open("quarantine");
  await page.getByRole("link", { name: "price.greater-than" }).click();
  await main("1 row that violates").waitFor();
  await page.getByLabel("Correct with").fill("price = price * -1.0");
  await page.keyboard.press("Enter");
  await main("The row would now pass and be written to prices").waitFor({ timeout: 60_000 });
  await main("passes all rules").waitFor();
  assert.match(page.url(), /set=price/);
  await page.getByRole("button", { name: "Replay 1 row" }).click();
  await main("wrote 1 row").waitFor({ timeout: 60_000 });
  await main("All rows were replayed or discarded").waitFor();

  await page.getByRole("link", { name: "price.type" }).click();
  await page.getByLabel("New price of line 4", { exact: true }).fill("-1");
  await page.getByRole("button", { name: "Test 1 row" }).click();
  await main("The row would be rejected again").waitFor({ timeout: 60_000 });
  await page.getByLabel("New price of line 4", { exact: true }).fill("3");
  await page.getByRole("button", { name: "Test 1 row" }).click();
  await main("The row would now pass").waitFor({ timeout: 60_000 });
  await page.getByRole("button", { name: "Replay 1 row" }).click();
  await main("No open rows").waitFor({ timeout: 60_000 });
  await page.locator(".said").getByRole("link", { name: /^Run / }).click();
  await main("Completed").waitFor();
});

await journey("a run comes out the same again, and leaves no rejected rows behind", async () => {
  await open(`runs/${refused}`);
  await page.getByRole("button", { name: "Verify reproducibility" }).click();
  await main("The run is reproducible").waitFor({ timeout: 60_000 });
  await open("quarantine?pipeline=Prices");
  await main("No open rows in quarantine").waitFor();
});

await journey("what a run did otherwise than the one before", async () => {
  await open("pipelines/lake/Daily%20positions");
  await page.getByRole("button", { name: "Run now" }).click();
  await page.getByRole("button", { name: "Start run" }).click();
  await page.waitForURL((url) => url.hash.startsWith("#/runs/") && !url.hash.includes(run));
  await main("Held").waitFor({ timeout: 60_000 });
  await page.getByRole("link", { name: "Compare with previous run" }).click();
  await main(/^Same number of rejected rows, .*, same DAG, same plugins/).waitFor();
  await main("both runs used the same DAG").waitFor();
});

await journey("a backfill says what it takes, starts, stops and goes on", async () => {
  await open("schedule/lake/by-day");
  await page.getByRole("link", { name: "New backfill" }).click();
  await page.getByLabel("First day").fill("2026-02-30");
  await main("is not a valid day").waitFor();
  await page.getByLabel("First day").fill("2001-01-01");
  // Enough runs that some always remain at a stop; each fails at once because its file is missing.
  await page.getByLabel("Last day").fill("2025-12-31");
  await main(/^9.131 runs$/).waitFor();
  assert.match(page.url(), /from=2001-01-01&to=2025-12-31/);
  await page.getByRole("button", { name: "Start backfill" }).click();
  await page.getByRole("button", { name: "Stop", exact: true }).click();
  await page.getByRole("button", { name: "Resume", exact: true }).click();
  await page.getByRole("button", { name: "Stop", exact: true }).click();
  await page.getByRole("button", { name: "Resume", exact: true }).waitFor();
});

await journey("file and dataset triggers are shown", async () => {
  for (const screen of ["schedule", "schedule/lake/inbox", "pipelines/lake/Prices"]) {
    await open(screen);
    await main("when upstream.json is published, when inbox/*.csv arrives").waitFor();
  }
});

await journey("Run now waits for the deployments, and reads the deployment's input", async () => {
  await page.route("**/api/v1/deployments", (route) => route.fulfill({ status: 503, json: { detail: "Deployments are unavailable." } }));
  await page.reload();
  await main("Deployments are unavailable.").waitFor();
  assert.equal(await page.getByRole("button", { name: "Run now" }).count(), 0);
  await page.unroute("**/api/v1/deployments");
  await page.reload();
  await page.getByRole("button", { name: "Run now" }).click();
  await page.getByRole("button", { name: "Start run" }).click();
  await page.waitForURL(/#\/runs\//);
  await main("late-prices.csv").waitFor({ timeout: 60_000 });
});

await journey("a screen that throws shows an error, and the others still work", async () => {
  await page.route("**/api/v1/deployments/inbox*", (route) => route.fulfill({ json: { name: "inbox" } }));
  await page.goto(`${base}#/schedule/lake/inbox`);
  await main("This content cannot be displayed").waitFor();
  await page.unroute("**/api/v1/deployments/inbox*");
  await open("contracts/position");
  await main("Columns and rules").waitFor();
});

await journey("Access shows the rules of the policies", async () => {
  await open("access");
  await page.getByRole("row", { name: "permit 1 alice@example.com operator" }).waitFor();
  await page.getByRole("heading", { name: "Policy for lake version 1" }).waitFor();
});

await journey("no request left the server, and the content policy held", async () => {
  assert.deepEqual(foreign, []);
  assert.deepEqual(broken, []);
});
await browser.close();
proxy.close();
