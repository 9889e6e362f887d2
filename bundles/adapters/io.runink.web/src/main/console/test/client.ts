// Calls the API through a generated client. ApiIT compiles and runs this file against a server:
// node client.js API COOKIE DAG
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import createClient from "openapi-fetch";
import type { paths } from "../src/openapi";

const [baseUrl = "", cookie = "", dag = ""] = process.argv.slice(2);
const api = createClient<paths>({ baseUrl, headers: { cookie } });

const ready = await createClient<paths>({ baseUrl }).GET("/health/ready");
assert.equal(ready.data?.status, "up");

const request = { body: { dag }, params: { header: { "Idempotency-Key": randomUUID() } } };
const submitted = await api.POST("/runs", request);
assert.ok(submitted.data, submitted.error?.detail);
const id = submitted.data.run;
assert.equal((await api.POST("/runs", request)).data?.run, id);

const followed = await api.GET("/runs/{id}", { params: { path: { id }, query: { wait: "60s" } } });
assert.ok(followed.data, followed.error?.detail);
const run = followed.data;
assert.equal(run.status, "completed");

const listed = await api.GET("/runs", { params: { query: { status: "completed", pipeline: run.scenario, limit: 1 } } });
assert.deepEqual(listed.data?.runs.map((it) => it.run), [id]);
const next = await api.GET("/runs", { params: { query: { limit: 1, after: listed.data.next ?? "" } } });
assert.notEqual(next.data?.runs[0]?.run, id);

const pipelines = await api.GET("/pipelines", { params: { query: { herd: run.herd } } });
assert.equal(pipelines.data?.pipelines.find((it) => it.name === run.scenario)?.lastCompleted?.run, id);

const unknown = await api.GET("/runs/{id}", { params: { path: { id: "20200101-000000-00000" } } });
assert.equal(unknown.error?.code, "RNK-CLI-008");

console.log(`${run.status}: ${run.report?.rows.read ?? 0} rows read`);
