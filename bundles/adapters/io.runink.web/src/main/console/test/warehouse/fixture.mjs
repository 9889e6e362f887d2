// Runs examples/warehouse in production, with the failures that an engineer on call investigates.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { appendFile, mkdir, readFile, writeFile } from "node:fs/promises";
import { createServer, get } from "node:http";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const CHECKOUT = fileURLToPath(new URL("../../../../../../../..", import.meta.url));
/** Long enough for a load and the run that it triggers on two busy cores. */
const TIMEOUT = 600_000;

/** No schedule may be due during the tests. */
const HOUR = String((new Date().getUTCHours() + 12) % 24).padStart(2, "0");

const FILES = {
  "features/archive-returns.dsl": `@contract("contracts/returns.yaml")
@cron("0 ${Number(HOUR)} * * *", in="UTC")
@runs(partition="day")
Scenario: Archive returns
  @source("csv://herds/shop/days/{day}.csv", contract="Returns")
  @step("mask")
  @sink("csv://herds/shop/archive/{day}.csv")
  @dlq("json://herds/shop/rejected/archive-{day}.json")
`,
  "features/export-products.dsl": `@contract("contracts/shop.yaml")
@on(stale=12h)
Scenario: Export products
  @source("postgres://{shop}/products", contract="Products")
  @sink("csv://herds/shop/exports/products.csv")
`,
  "access/shop.policy": `herd = "shop"
[[permit]]
who = ["viewer@example.com"]
what = ["viewer"]
[[permit]]
who = ["engineer@example.com"]
what = ["engineer", "run.output"]
`,
  "access/all.policy": `herd = "*"
[[permit]]
who = ["administrator@example.com"]
what = ["administrator"]
`,
};

const PROJECT = `
sed -i "s/:5432/:$PGPORT/; s/:8099/:$MOCK_PORT/" environments/*.toml
sed -i 's/ at="..:00"/ at="${HOUR}:00"/; s/^Feature: Nightly/@on(hook="nightly")\\n&/' features/*.dsl drafts/*.dsl
psql -q -f db/shop.sql
PASSWORD=warehouse-login psql -q -v env=prod -f db/warehouse.sql
mkdir -p herds/shop/{inbox,days}
psql -q -f db/next-day.sql shop | tee herds/shop/days/2026-03-0{1,3}.csv > herds/shop/inbox/day1.csv`;

// The Python step reads a column that does not exist, and the backfill lacks the file of March 2.
const FAULTS = `
sed -i 's/groupby("customer_id"/groupby("<b>customer<\\/b>"/' steps/segments.py
mv drafts/nightly.dsl features/
psql -q -f db/next-day.sql shop > herds/shop/inbox/day2.csv
"$CHECKOUT/.ci/test-runtime" . .runink shop`;

const PRODUCTION = `
echo warehouse-login | runi secrets put database --env prod
head -c 32 /dev/urandom | base64 | runi secrets put people --env prod
echo client-secret-of-tests | runi secrets put sign-in --env prod
runi receivers put on-call webhook url=http://127.0.0.1:$MOCK_PORT/on-call
runi apply --env prod
runi policy apply access/shop.policy
runi policy apply access/all.policy`;

const FIRST_RUNS = `
runi receivers put broken webhook url=http://127.0.0.1:$MOCK_PORT/broken
runi fire shop-closed --key first --env prod
runi fire nightly --key first --env prod
runi backfill archive-returns --from 2026-03-01 --to 2026-03-03 --env prod`;

/** Polls until a function returns a truthy value, and returns that value. */
export async function until(description, probe) {
  for (const deadline = Date.now() + TIMEOUT; Date.now() < deadline; await sleep(1000)) {
    const value = await probe();
    if (value) return value;
  }
  throw new Error(`timed out waiting until ${description}`);
}

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  server.close();
  return port;
}

/** A server with a sign-in provider and two alert receivers. A directory from an earlier run is reused. */
export class Warehouse {
  /** A healthy warehouse has only the first day, and nothing has run yet. */
  constructor(directory, healthy) {
    this.healthy = healthy;
    this.directory = directory;
  }

  /** Runs a Bash script in the workspace, as the owner of the home, and returns its output. */
  async shell(script) {
    const env = { ...process.env, CHECKOUT, CI: "true", MOCK_PORT: this.ports.mock };
    return (await promisify(execFile)("bash", ["-euo", "pipefail", "-c", script], { cwd: this.directory, env, timeout: TIMEOUT })).stdout;
  }

  async write(name, content) {
    await mkdir(dirname(join(this.directory, name)), { recursive: true });
    await writeFile(join(this.directory, name), content);
  }

  read(name) {
    return readFile(join(this.directory, name), "utf8");
  }

  /** Reads an API resource as the owner of the home. */
  async get(path) {
    const socketPath = join(this.directory, ".runink/run/http.sock");
    const [response] = await once(get(`http://localhost/api/v1/${path}`, { socketPath, agent: false, signal: AbortSignal.timeout(TIMEOUT) }), "response");
    const body = await text(response);
    if (response.statusCode !== 200) throw new Error(`status ${response.statusCode} from ${path}: ${body}`);
    return JSON.parse(body);
  }

  /** Returns the documents that the receiver on-call has accepted. */
  async alerts() {
    return (await this.read("alerts.log")).split("\n").filter(Boolean).map((line) => JSON.parse(line));
  }

  async start() {
    const reused = existsSync(join(this.directory, "ports.log"));
    this.ports = reused ? JSON.parse(await this.read("ports.log")) : { http: await freePort(), mock: await freePort() };
    this.url = `http://127.0.0.1:${this.ports.http}/`;
    await mkdir(this.directory, { recursive: true });
    await this.#startMocks();
    await this.shell(`runi server start --http 127.0.0.1:${this.ports.http} --public-url ${this.url}`);
    if (reused) return;
    await this.#createProject();
    // The pipelines have more slices than the default budget keeps for reuse.
    await this.shell("runi config set agent idle-slices-mib 4096");
    await this.shell(PRODUCTION);
    if (this.healthy) return;
    // Returns that are loaded after the marts would make those outdated.
    await until("the returns are loaded", async () => (await this.get("runs")).runs.some((it) => it.scenario === "Load returns" && it.status === "completed"));
    await this.shell(FIRST_RUNS);
    await until("the first runs have ended", async () => {
      const [{ runs }, { workflows }] = [await this.get("runs"), await this.get("workflows")];
      const count = (scenario) => runs.filter((it) => it.scenario === scenario).length;
      return workflows[0]?.ended && count("Build marts") > 0 && count("Archive returns") >= 2 && runs.every((it) => ["completed", "failed"].includes(it.status));
    });
    await this.write("ports.log", JSON.stringify(this.ports));
  }

  async stop() {
    this.provider?.stdin.end();
    this.receivers?.close().closeAllConnections();
    await this.shell("runi server stop");
  }

  async #createProject() {
    await this.shell("runi herd init shop --example warehouse");
    for (const [name, content] of Object.entries({ ...FILES, "alerts.log": "" })) await this.write(name, content);
    await this.shell(PROJECT + (this.healthy ? "" : FAULTS));
  }

  async #startMocks() {
    this.receivers = createServer(async (request, response) => {
      const body = await text(request);
      if (request.url !== "/on-call") return response.writeHead(410).end("channel_is_archived");
      await appendFile(join(this.directory, "alerts.log"), `${JSON.stringify(JSON.parse(body))}\n`);
      return response.end();
    }).listen(this.ports.mock, "127.0.0.1");
    this.provider = spawn("node", ["provider.mjs", this.url], { cwd: process.env.SIGN_IN_PROVIDER, stdio: ["pipe", "pipe", "ignore"] });
    const [line] = await once(createInterface(this.provider.stdout), "line", { signal: AbortSignal.timeout(TIMEOUT) });
    const issuer = `http://127.0.0.1:${line.replace("port ", "")}`;
    await this.write("access/sign-in.toml", `public-url = "${this.url}"\nissuer = "${issuer}"\nclient = "runink-web"\nclient-secret = "shop/sign-in"\n`);
  }
}
