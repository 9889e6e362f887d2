import { expect, it } from "vitest";
import { needs, type Pipeline } from "../../src/judge";
import type { Deployment, Notice, Run, Schemas } from "../../src/model";
import { withDatasets, type DatasetStatus } from "../../src/overview/datasets";
import { deploymentProblems, undelivered, unhealthy } from "../../src/overview/health";

const NOON = "2026-12-20T12:00:00Z";
const DAILY = { herd: "lake", name: "daily", scenarios: ["Daily"], paused: false, stalled: null, latest: [], failures: { count: 0, latest: [], incomplete: false } };
const REFUSED: Partial<Deployment> = { latest: [{ first: NOON, last: NOON, reason: "refused", detail: "no file", cause: "" }] };

function states(change: Partial<Deployment>, completedAt: string | null, alerts: Notice[] = []) {
  const runs = completedAt ? [{ run: "r", deployment: "daily", status: "completed", started: `2026-12-20T${completedAt}:00Z` } as Run] : [];
  const all: Pipeline[] = [{ herd: "lake", name: "Daily", dag: "d", runs }, { herd: "lake", name: "Report", dag: "r", runs: [] }];
  const deployments = [{ ...DAILY, ...change }];
  return [...unhealthy(all, deployments, needs(all, alerts), deploymentProblems(deployments, all)).values()].map(({ word }) => word);
}

it("a rejected trigger stalls a deployment until a run completes or it is paused", () => {
  expect([states(REFUSED, null), states(REFUSED, "11:00"), states(REFUSED, "13:00")]).toEqual([["Stalled"], ["Stalled"], []]);
  expect(states({ ...REFUSED, paused: true }, null)).toEqual([]);
  expect(states({ stalled: "waits for a lost node" }, "13:00")).toEqual(["Stalled"]);
});

it("a stalled workflow has no healthy scenario", () => {
  expect(states({ ...REFUSED, scenarios: ["Daily", "Report"] }, null)).toEqual(["Stalled", "Stalled"]);
});

it("a completed run hides neither a failed partition nor an unreadable history", () => {
  const latest = [{ partition: "2026-12-01", state: "failed", run: null, reason: "" } as const];
  expect(states({ failures: { count: 1, latest, incomplete: false } }, "13:00")).toEqual(["Incomplete"]);
  expect(states({ failures: { count: 0, latest: [], incomplete: true } }, "13:00")).toEqual(["Unknown"]);
});

it("a pipeline is late until a run completes", () => {
  const late = [{ kind: "late", herd: "lake", about: "daily", run: "", last: NOON } as Notice];
  expect([states({}, "11:00", late), states({}, "13:00", late)]).toEqual([["Late"], []]);
});

it("open rejected rows need attention even if the previous run rejected as many", () => {
  const runs = ["second", "first"].map((run) => ({ run, status: "completed", rows: { read: 11, written: 8, quarantined: 3, filtered: 0 } }) as Run);
  expect(needs([{ herd: "lake", name: "Daily", dag: "d", runs }], []).map(({ state }) => state)).toMatchObject([{ word: "Rejected rows", tone: "waits" }]);
});

it("failed deliveries are counted by receiver", () => {
  const delivery = (receiver: string, state: Schemas["AlertDelivery"]["state"]) => ({ receiver, state, error: "", at: null, next: null });
  const alerts = [{ deliveries: [delivery("chat", "retrying"), delivery("mail", "pending")] }, { deliveries: [delivery("chat", "rejected"), delivery("mail", "delivered")] }];
  expect(undelivered(alerts)).toEqual([{ receiver: "chat", count: 2, latest: delivery("chat", "retrying") }]);
});

it("a pipeline whose dataset lacks rows is not healthy, although no refresh is due", () => {
  const mart: Pipeline = { herd: "lake", name: "Mart", dag: "m", runs: [] };
  const dataset = { herd: "lake", pipeline: "Mart", partition: "", state: "incomplete", refreshable: false } as DatasetStatus;
  expect(withDatasets(new Map(), [mart], [dataset]).get(mart)?.word).toBe("Incomplete");
});
