import type { Need, Pipeline, State } from "../judge";
import type { Deployment, Notice, Schemas } from "../model";
import { many } from "../text";

/** Finds the problems that a pipeline's latest run does not show. Acknowledging an alert does not hide them. */

type DeploymentState = Pick<Deployment, "herd" | "name" | "scenarios" | "paused" | "stalled" | "latest" | "failures">;

export interface DeploymentProblem {
  readonly deployment: DeploymentState;
  readonly state: State;
  readonly text: string;
  /** The newest failed partition, if the problem concerns partitions. */
  readonly partition?: string;
}

const STALLED: State = { shape: "late", word: "Stalled", tone: "waits" };
const PARTITIONS: State = { shape: "failed", word: "Incomplete", tone: "wrong" };
const UNKNOWN: State = { shape: "waiting", word: "Unknown", tone: "waits" };

function pipelinesOf(all: readonly Pipeline[], deployment: DeploymentState | undefined): Pipeline[] {
  return all.filter((it) => it.herd === deployment?.herd && deployment.scenarios.includes(it.name));
}

function completedSince(pipeline: Pipeline, deployment: string, time: string): boolean {
  return pipeline.runs.some((it) => it.deployment === deployment && it.status === "completed" && Date.parse(it.started) + (it.millis ?? 0) > Date.parse(time));
}

/** Returns why a deployment starts no runs; null if it does, or if it is paused on purpose. */
function stall(deployment: DeploymentState, all: readonly Pipeline[]): string | null {
  if (deployment.paused) return null;
  if (deployment.stalled) return `It ${deployment.stalled}.`;
  const trigger = deployment.latest.at(-1);
  if (trigger?.reason !== "refused" && trigger?.reason !== "expired") return null;
  const recovered = pipelinesOf(all, deployment).some((it) => completedSince(it, deployment.name, trigger.last));
  return recovered ? null : `Its latest trigger started no run. ${trigger.detail}`;
}

export function deploymentProblems(deployments: readonly DeploymentState[], all: readonly Pipeline[]): DeploymentProblem[] {
  return deployments.flatMap((deployment) => {
    const found: DeploymentProblem[] = [];
    const stalled = stall(deployment, all);
    if (stalled) found.push({ deployment, state: STALLED, text: stalled });
    const { count, latest: [newest], incomplete } = deployment.failures;
    if (newest) {
      const text = `${many(count, "failed partition")}${count > 1 ? ", most recently" : ":"} ${newest.partition}. ${newest.reason}`;
      found.push({ deployment, state: PARTITIONS, text, partition: newest.partition });
    } else if (incomplete) {
      found.push({ deployment, state: UNKNOWN, text: "This node cannot read the whole run history, so partitions may have failed." });
    }
    return found;
  });
}

/** Returns whether an alert only repeats one of the problems. */
export function repeats(alert: Notice, problems: readonly DeploymentProblem[]): boolean {
  return alert.kind === "failed" && alert.run === "" && problems.some(({ deployment, state }) => state !== UNKNOWN && deployment.herd === alert.herd && deployment.name === alert.about);
}

/** Returns the state of each pipeline that is not healthy. */
export function unhealthy(all: readonly Pipeline[], deployments: readonly DeploymentState[], needs: readonly Need[], problems: readonly DeploymentProblem[]): Map<Pipeline, State> {
  const alerted = (alert: Notice | null) => {
    const pipelines = pipelinesOf(all, deployments.find((it) => it.herd === alert?.herd && it.name === alert.about));
    // A later run ends a delay, but it does not deliver the rows that an earlier run rejected.
    if (alert?.kind === "late") return pipelines.filter((it) => !completedSince(it, alert.about, alert.last));
    return alert?.kind === "rejected" ? pipelines.filter((it) => pipelines.length === 1 || it.runs.some(({ run }) => run === alert.run)) : [];
  };
  const states = [
    ...needs.map((it) => [it.pipeline ? [it.pipeline] : alerted(it.notice), it.state] as const),
    ...problems.map((it) => [pipelinesOf(all, it.deployment), it.state] as const),
  ];
  return new Map(states.flatMap(([pipelines, state]) => pipelines.map((it) => [it, state] as const)));
}

/** Groups the failed deliveries of alerts by receiver. */
export function undelivered(alerts: readonly Pick<Notice, "deliveries">[]): { receiver: string; count: number; latest: Schemas["AlertDelivery"] }[] {
  const failed = alerts.flatMap((it) => it.deliveries).filter((it) => it.state !== "delivered" && it.state !== "pending");
  return failed
    .filter((it, i) => failed.findIndex(({ receiver }) => receiver === it.receiver) === i)
    .map((latest) => ({ receiver: latest.receiver, count: failed.filter((it) => it.receiver === latest.receiver).length, latest }));
}
