import { to } from "../address";
import type { State } from "../judge";
import { InHerd } from "../parts/herd";
import { StateMark } from "../parts/marks";
import { Message } from "../parts/say";
import { many, plain } from "../text";
import { moment } from "../time";
import { DATASET_STATES, type DatasetStatus } from "./datasets";
import type { DeploymentProblem, undelivered } from "./health";

/** The items on Today that concern a deployment or a receiver instead of a run. */

const UNDELIVERED: State = { shape: "failed", word: "Undelivered", tone: "wrong" };

function Item({ state, name, herd, text, link, action }: { state: State; name: string; herd?: string; text: string; link: string; action: string }) {
  return (
    <li>
      <StateMark state={state} />
      <div>
        <h3><a href={link}>{plain(name)}</a>{herd && <InHerd of={{ herd }} />}</h3>
        <p><Message text={text} /></p>
      </div>
      <span class="spark" />
      <div class="do"><a class="button" href={link}>{action}</a></div>
    </li>
  );
}

export function DeploymentItem({ deployment: { herd, name }, state, text, partition }: DeploymentProblem) {
  return <Item state={state} name={name} herd={herd} text={text} link={to(["schedule", herd, name], { partition })} action={partition ? "View partitions" : "View deployment"} />;
}

/** Summarizes the datasets of one herd that need a refresh, given the most severe first. */
export function DatasetsItem({ datasets }: { datasets: readonly DatasetStatus[] }) {
  const NAMED = 3;
  const [worst] = datasets;
  if (!worst) return null;
  const pipelines = [...new Set(datasets.map((it) => it.pipeline))];
  const text = `Written by ${pipelines.slice(0, NAMED).join(", ")}${pipelines.length > NAMED ? ` and ${pipelines.length - NAMED} more` : ""}.`;
  return <Item state={DATASET_STATES[worst.state]} name={`${many(datasets.length, "dataset")} to refresh`} herd={worst.herd} text={text} link={to(["refresh"], { herd: worst.herd })} action="Refresh…" />;
}

export function ReceiverItem({ receiver, count, latest }: ReturnType<typeof undelivered>[number]) {
  const retry = latest.next ? `Next attempt: ${moment(Date.parse(latest.next))}. ` : "";
  return <Item state={UNDELIVERED} name={`${many(count, "alert")} did not reach ${receiver}`} text={retry + latest.error} link={to(["admin", "receivers"])} action="View receivers" />;
}
