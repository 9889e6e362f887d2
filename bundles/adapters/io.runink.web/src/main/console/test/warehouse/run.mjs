// Tests the console in Chromium against examples/warehouse: node run.mjs BROWSER DIRECTORY [SUITE…]
// WarehouseIT provides the environment: runi on the PATH, the PG* variables of a PostgreSQL superuser, and
// SIGN_IN_PROVIDER. With CONSOLE_SHOTS, screenshots are saved in that directory.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { launch } from "../chromium.mjs";
import { Warehouse } from "./fixture.mjs";

/** Suites that only read come first, because the others repair the fixture's failures. */
const SUITES = ["overview", "graph", "live", "runs", "admin", "author"];
const DESKTOP = { width: 1440, height: 900 };
const PHONE = { width: 390, height: 844 };

const [executablePath, directory, ...selected] = process.argv.slice(2);
const axe = await readFile(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const shots = process.env.CONSOLE_SHOTS;
const warehouse = new Warehouse(directory, selected.includes("week"));
const sessions = new Map();
const browser = await launch(executablePath);

async function signIn(role) {
  const context = await browser.newContext({ viewport: DESKTOP, timezoneId: "UTC", reducedMotion: "reduce", baseURL: warehouse.url });
  context.setDefaultTimeout(90_000);
  const page = await context.newPage();
  await page.goto("/");
  await page.locator("input[name=login]").fill(role);
  await page.locator("input[name=password]").fill("any");
  await page.keyboard.press("Enter");
  await page.locator("main h1").waitFor();
  await page.close();
  return context;
}

/** Runs a test in a new tab. It also fails on uncaught or logged errors, policy violations and foreign requests. */
async function test(name, role, body) {
  if (!sessions.has(role)) sessions.set(role, await signIn(role));
  const page = await sessions.get(role).newPage();
  const errors = [];
  page.on("pageerror", (it) => errors.push(it.message));
  // Chromium logs every response with an error status, which the console handles.
  page.on("console", (it) => it.type() === "error" && !it.text().startsWith("Failed to load resource") && errors.push(it.text()));
  page.on("response", (it) => it.status() === 500 && errors.push(`status 500 from ${it.url()}`));
  page.on("request", (it) => it.url().startsWith("http") && !it.url().startsWith(warehouse.url) && errors.push(`request to ${it.url()}`));
  const started = Date.now();
  try {
    await body(page, errors);
    assert.deepEqual(errors, []);
    console.log(`ok: ${name} (${Date.now() - started} ms)`);
  } catch (error) {
    process.exitCode = 1;
    console.log([`failed: ${name}`, error.stack, ...errors, page.url(), (await page.locator("body").innerText()).slice(0, 2000)].join("\n"));
  }
  await page.close();
}

/** Checks the current screen's accessibility in both themes, and that it fits a desktop and a phone. */
async function inspect(page, name) {
  await page.waitForFunction(() => document.querySelector("main h1") && !document.querySelector("main .load"));
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(axe);
  for (const [size, colorScheme, audited] of [[PHONE, "light", false], [PHONE, "dark", true], [DESKTOP, "dark", false], [DESKTOP, "light", true]]) {
    if (!audited && !shots) continue;
    const view = `${name}-${size.width}-${colorScheme}`;
    await page.setViewportSize(size);
    await page.emulateMedia({ colorScheme });
    await page.evaluate(() => scrollTo(0, 0));
    await page.evaluate(() => new Promise((painted) => requestAnimationFrame(() => setTimeout(painted))));
    if (shots) await page.screenshot({ path: `${shots}/${view}.png`, fullPage: true });
    if (!audited) continue;
    const violations = await page.evaluate(async () => (await window.axe.run({ resultTypes: ["violations"] })).violations);
    assert.deepEqual(violations.map((it) => `${view}: ${it.id}: ${it.nodes[0].html}`), []);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), size.width, `${view} scrolls horizontally`);
  }
}

try {
  await warehouse.start();
  for (const suite of selected.length > 0 ? selected : SUITES) await (await import(`./${suite}.mjs`)).default({ test, inspect, warehouse });
} finally {
  await browser.close();
  await warehouse.stop();
}
