// Times the largest screens: node speed.mjs BROWSER [BUILT]
// A stub server returns generated documents, so only the browser is measured. Machines are shared, so the page's
// CPU time is reported as well as elapsed time. CASES selects screens by a regular expression.
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join, normalize } from "node:path";
import { gzipSync } from "node:zlib";
import { chromium } from "playwright-core";

const [browserPath, built = "../resources/io/runink/web/console"] = process.argv.slice(2);
const STEPS = 5_000;
const RUNS = 10_000;
const DATASETS = 1_000;
const LINES = 100_000;
const TRIALS = Number(process.env.TRIALS ?? 5);
const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".svg": "image/svg+xml" };
const POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'";

/** Steps in layers of ten; each reads from one or two of the layer before, some from far above. */
function dag() {
  const name = (i) => `Step ${i}`;
  const contract = "Position";
  const nodes = Array.from({ length: STEPS }, (_, i) => (i < 10 ? { name: name(i), uri: `csv://in/${i}.csv`, contract } : { name: name(i), input: contract, output: contract, work: { type: "validate" } }));
  const edges = [];
  for (let i = 10; i < STEPS; i++) {
    const layer = 10 * (Math.floor(i / 10) - 1);
    const from = new Set([layer + (i % 10), ...(i % 2 === 0 ? [layer + ((7 * i) % 10)] : []), ...(i % 50 === 0 ? [Math.floor(i / 2)] : [])]);
    for (const it of from) edges.push({ from: name(it), to: name(i), kind: "ROWS", when: "", contract });
    edges.push({ from: name(i), to: "dlq", kind: "REJECTIONS", when: "", contract });
  }
  return { dag: "sha256:d", scenario: "Large", herd: "lake", isolation: "full", nodes: [...nodes, { name: "dlq", uri: "json://dlq.json" }], edges, contracts: [] };
}

const rows = { read: 1_000_000, written: 981_300, quarantined: 17_900, filtered: 800 };
const runs = Array.from({ length: RUNS }, (_, i) => ({
  run: `20261220-${String(RUNS - i).padStart(6, "0")}-aaaaa`, herd: "lake", scenario: "Large", dag: "sha256:d", status: i % 97 === 5 ? "failed" : "completed",
  started: new Date(Date.now() - i * 600_000).toISOString(), rows: { ...rows, quarantined: (i * 7919) % 100 }, millis: 30_000 + ((i * 104_729) % 9_000), partition: null, parent: null, purpose: "data",
  trigger: "manual", deployment: null, user: null,
}));
const steps = dag().nodes.map(({ name }, i) => ({ step: name, slice: "steps", isolation: "full", rowsIn: 1_000 + i, rowsOut: 1_000, rejected: i % 40 === 0 ? 3 : 0, millis: (i * 31) % 900, memoryPeakBytes: 8e7, memoryLimitBytes: 2.6e8 }));
const report = { status: "completed", isolation: "full", rows, millis: 41_000, steps, outputs: [], dlq: null, problems: [], warnings: [], rules: [] };
const pipeline = { herd: "lake", name: "Large", dag: "sha256:d", runs: runs.slice(0, 25), counts: { active: 0, completed: RUNS, failed: 0, cancelled: 0 } };
const detail = { ...runs[0], lock: [], settings: {}, links: {}, parameters: {}, connections: {}, overrides: {}, publications: [], parts: [], report };

/** One connected graph of five layers. Each dataset after the first layer has its own pipeline, which reads two others. */
function catalog() {
  const layer = DATASETS / 5;
  const columns = (i) => Array.from({ length: 20 }, (_, n) => ({ name: `column_${n}`, personal: n === 0 && i % 10 === 0 }));
  const datasets = Array.from({ length: DATASETS }, (_, i) => ({ herd: "wide", uri: `file:///lake/table_${i}.parquet`, type: "FILE", contract: null, writers: [], readers: [], includes: [], aliases: [], columns: columns(i) }));
  const pipelines = datasets.slice(layer).map((output, i) => {
    const use = { pipeline: `Build table ${i + layer}`, dag: "sha256:d", node: "node", declared: null, lastRun: runs[0].run, lastStarted: runs[0].started };
    output.writers.push(use);
    for (const input of [i, i - (i % layer) + ((7 * i + 1) % layer)]) datasets[input].readers.push(use);
    return { ...pipeline, herd: "wide", name: use.pipeline, runs: runs.slice(i, i + 25) };
  });
  return { "datasets?herd=wide": { datasets }, "pipelines?herd=wide": { pipelines } };
}

/** A log in pages of the size that the server uses for lines of this length. */
function outputPages() {
  const lines = Array.from({ length: LINES }, (_, i) => ({ at: new Date(i).toISOString(), step: "Step 1", text: `INFO scored item [${i}] with model 2026-03 in ${(i * 7919) % 1000} microseconds`, omitted: 0 }));
  const page = (from, to) => ({ lines: lines.slice(from, to), next: String(to), more: to < LINES, finished: true, unreachable: [] });
  const pages = { "runs/loud/output?tail=200": page(LINES - 200, LINES) };
  for (let from = 0; from < LINES; from += 8_000) pages[`runs/loud/output${from ? `?after=${from}` : ""}`] = page(from, from + 8_000);
  return pages;
}

const API = new Map(Object.entries({
  pipelines: { pipelines: [pipeline] }, "pipelines/Large": pipeline,
  me: { name: "owner", owner: true, herds: ["lake", "wide"], refused: {} }, runs: { runs, total: RUNS, next: null }, deployments: { deployments: [] }, notices: { notices: [] },
  "dags/sha256:d": dag(), "runs/one": { ...detail, run: "one" },
  "runs/one/output": { lines: [], next: "", more: false, finished: true, unreachable: [] },
  "dags/sha256:s": { ...dag(), nodes: dag().nodes.slice(0, 3), edges: [] },
  "runs/loud": { ...detail, run: "loud", dag: "sha256:s", status: "failed", report: { ...report, steps: [] } },
  ...catalog(), ...outputPages(),
}).map(([path, document]) => [path, gzipSync(JSON.stringify(document))]));

const server = createServer(async (request, response) => {
  const path = decodeURIComponent(new URL(request.url ?? "/", "http://x").pathname).slice(1);
  response.setHeader("content-security-policy", POLICY);
  try {
    if (path.startsWith("api/v1/")) {
      const document = API.get(request.url.slice("/api/v1/".length)) ?? API.get(path.slice(7));
      response.writeHead(document ? 200 : 404, { "content-type": "application/json", ...(document ? { "content-encoding": "gzip" } : {}) });
      response.end(document ?? "{}");
      return;
    }
    const file = normalize(path || "index.html");
    response.setHeader("content-type", TYPES[extname(file)] ?? "application/octet-stream");
    response.end(await readFile(join(built, file)));
  } catch {
    response.writeHead(404).end();
  }
});
await new Promise((listens) => server.listen(0, "127.0.0.1", listens));
const base = `http://127.0.0.1:${server.address().port}/`;

const browser = await chromium.launch({ executablePath: browserPath, args: ["--no-sandbox"] });
const middle = (all) => all.sort((a, b) => a - b)[Math.floor(all.length / 2)];

/** Opens a screen in a new page, and returns elapsed and thread time in milliseconds. */
async function first(hash, drawn) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  const page = await context.newPage();
  await page.addInitScript((wanted) => {
    const look = () => (document.querySelector(wanted) ? requestAnimationFrame(() => setTimeout(() => (window.drawn = performance.now()))) : requestAnimationFrame(look));
    look();
  }, drawn);
  const session = await context.newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  await page.goto(`${base}#/${hash}`);
  await page.waitForFunction(() => window.drawn);
  const { metrics } = await session.send("Performance.getMetrics");
  const of = (name) => 1000 * metrics.find((it) => it.name === name).value;
  const result = { clock: await page.evaluate(() => window.drawn), processor: of("TaskDuration"), script: of("ScriptDuration"), layout: of("LayoutDuration") + of("RecalcStyleDuration") };
  return { result, page, context };
}

/** Scrolls like a mouse wheel, and counts the frames with undrawn visible rows. */
async function gaps(page) {
  return page.evaluate(async () => {
    let frames = 0;
    let empty = 0;
    let longest = 0;
    for (let before = performance.now(); frames < 120; frames++) {
      scrollBy(0, frames % 30 === 29 ? 20_000 : 400);
      await new Promise((next) => requestAnimationFrame(() => setTimeout(next)));
      const now = performance.now();
      longest = Math.max(longest, now - before);
      before = now;
      for (const y of [200, 450, 880]) if (document.elementFromPoint(200, y)?.closest(".gap")) empty++;
    }
    return { frames, empty, longest };
  });
}

for (const [name, hash, drawn, scrolls] of [
  ["a graph of 1,000 datasets", "graph?herd=wide", ".diagram-node"],
  ["a log of 100,000 lines", "runs/loud", ".output-line"],
  ["the same log, searchable in full", "runs/loud", ".output-download"],
  ["a run of 5,000 steps", "runs/one", ".steps tbody tr:not(.gap)", true],
  ["the grid of 10,000 runs", "pipelines/lake/Large", ".runs tbody tr:not(.gap)", true],
  ["Today with 10,000 runs", "", "main tbody tr:not(.gap)"],
]) {
  if (!name.match(process.env.CASES ?? "")) continue;
  const all = [];
  let scrolled = null;
  for (let i = 0; i < TRIALS; i++) {
    const { result, page, context } = await first(hash, drawn);
    all.push(result);
    if (i === TRIALS - 1 && scrolls) scrolled = await gaps(page);
    await context.close();
  }
  const of = (key) => `${middle(all.map((it) => it[key])).toFixed(0)} ms`;
  console.log(`${name}: drawn after ${of("clock")}, processor ${of("processor")} (script ${of("script")}, layout ${of("layout")})${scrolled ? `; scrolling: ${scrolled.empty} gaps in ${scrolled.frames} frames, the longest ${scrolled.longest.toFixed(0)} ms` : ""}`);
}
await browser.close();
server.close();
