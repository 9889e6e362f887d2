import { to } from "../address";
import { useAnswer } from "../api";
import { scenarioName, scenarioState } from "../execution/workflow";
import { ours } from "../herd";
import { state } from "../judge";
import type { Deployment, Schemas } from "../model";
import { InHerd } from "../parts/herd";
import { Deeds, refusal, type Deed } from "../parts/deeds";
import { Head, Section } from "../parts/frame";
import { later } from "../parts/later";
import { StateMark } from "../parts/marks";
import { Message, Read } from "../parts/say";
import { Table } from "../parts/table";
import { brief, count, duration, plain } from "../text";
import { moment } from "../time";
import { retryWorkflow, RunPage } from "./run";

type Workflow = Schemas["WorkflowDetail"];

/** The number of workflows in a list. */
const SHOWN = 20;

const WorkflowGraph = later(async () => (await import("../execution/workflow-graph")).WorkflowGraph);

/** Lists the latest workflows of the selected herd, or of one deployment. Shows nothing if there are none. */
export function Workflows({ of }: { of?: Deployment }) {
  const answer = useAnswer<Schemas["WorkflowList"]>("workflows");
  const all = (answer.data?.workflows ?? []).filter((it) => (of ? it.deployment === of.name && it.herd === of.herd : ours(it)));
  if (all.length === 0) return null;
  return (
    <Section title="Workflows">
      <Table head={<tr><th>Workflow</th><th>Status</th><th class="wide">Scenarios</th><th class="num">Started</th></tr>}>
        {all.slice(0, SHOWN).map((it) => (
          <tr key={it.id}>
            <td class="name"><a href={to(["workflows", it.id])}>{plain(it.name)}</a><InHerd of={it} /></td>
            <td><StateMark state={state(it.status)} /></td>
            <td class="wide">{Object.entries(it.counts).map(([name, number]) => `${count(number)} ${name}`).join(", ")}</td>
            <td class="num">{moment(Date.parse(it.started))}</td>
          </tr>
        ))}
      </Table>
    </Section>
  );
}

/** Shows one workflow: each scenario's state, and why it waits or did not complete. */
export function WorkflowPage({ path: [, id = ""] }: { path: readonly string[] }) {
  const answer = useAnswer<Workflow>(`workflows/${encodeURIComponent(id)}`);
  return <Read answer={answer}>{(it) => <One it={it} />}</Read>;
}

/** Deployments link to what they started by its ID, which may be that of a workflow. */
export function RunOrWorkflowPage({ path }: { path: readonly string[] }) {
  const run = useAnswer<unknown>(`runs/${encodeURIComponent(path[1] ?? "")}`);
  return run.problem?.detail.includes("is a workflow") ? <WorkflowPage path={path} /> : <RunPage path={path} />;
}

function One({ it }: { it: Workflow }) {
  const path = `workflows/${encodeURIComponent(it.id)}`;
  const cancel: Deed = { does: "Cancel", path: `${path}/cancel`, needs: "run.start", herd: it.herd, ask: "Cancel its runs? Failure handlers will not run." };
  const rerun = (from: string): Deed => ({ does: "Rerun from here", path: `${path}/retry`, body: { from: [from] }, needs: "run.start", herd: it.herd, ask: "This repeats appends and tasks." });
  const began = Date.parse(it.started);
  return (
    <>
      <Head
        title={it.name} which={`workflow ${brief(it.id)}`} deeds={it.ended === null ? [cancel] : retryWorkflow(it)} command={["runi", "workflows", "show", it.id]}
        facts={
          <>
            <StateMark state={state(it.status)} />
            <span>{it.ended === null ? "since " : `${duration(Date.parse(it.ended) - began)}, started `}<time dateTime={it.started}>{moment(began)}</time></span>
            <span>in herd {plain(it.herd)}</span>
            {it.partition && <span>for {plain(it.partition)}</span>}
            {it.attempt > 1 && <span>attempt {it.attempt}</span>}
            {it.deployment && <a href={to(["schedule", it.herd, it.deployment])}>Deployment {plain(it.deployment)}</a>}
          </>
        }
      />
      <WorkflowGraph scenarios={it.scenarios} />
      <Section title="Scenarios">
        <Table head={<tr><th>Scenario</th><th>State</th><th class="wide">Starts</th><th class="wide">Reason</th><th class="num">Rows written</th><th class="num wide">Rejected</th><th class="wide"><span class="unseen">Actions</span></th></tr>}>
          {it.scenarios.map((one) => {
            const name = scenarioName(one);
            return (
              <tr key={`${one.scenario}/${one.row ?? 0}`}>
                <td class="scenario-name">{one.run === null ? name : <a href={to(["runs", one.run])}>{name}</a>}</td>
                <td><StateMark state={scenarioState(one.state)} /></td>
                <td class="wide">{one.row === null && plain(one.starts)}</td>
                <td class="cause wide"><Message text={one.reason} /></td>
                <td class="num">{one.rows === null ? "–" : count(one.rows.written)}</td>
                <td class={`num wide${one.rows?.quarantined ? " is-wrong" : ""}`}>{one.rows === null ? "–" : count(one.rows.quarantined)}</td>
                <td class="wide">{it.ended !== null && one.row === null && one.state === "completed" && !refusal("", "run.start", it.herd) && <Deeds deeds={[rerun(one.scenario)]} />}</td>
              </tr>
            );
          })}
        </Table>
      </Section>
    </>
  );
}
