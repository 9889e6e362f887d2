import { useState } from "preact/hooks";
import { address, here, to } from "../address";
import { useAnswer, usePolling } from "../api";
import { download } from "../download";
import { differences } from "../execution/balance";
import { Problems } from "../execution/problems";
import { actualUris, failedSteps } from "../execution/steps";
import { graph } from "../graph";
import { useRunsOf } from "../herd";
import { ended, state } from "../judge";
import type { Dag, Input, Repeated, Report, Run, RunDetail, Schemas, StepReport } from "../model";
import { Strip } from "../parts/bars";
import type { Deed } from "../parts/deeds";
import { Head, Section } from "../parts/frame";
import { later } from "../parts/later";
import { Mark, StateMark } from "../parts/marks";
import { ErrorCode, None, Read } from "../parts/say";
import { Table } from "../parts/table";
import { brief, bytes, capital, count, duration, file, many, plain, rows as manyRows } from "../text";
import { moment, seconds, zone } from "../time";
import { History } from "./history";
import { Comparison, Receipt } from "./proof";
import { declared, StepTable } from "./steps";
import { decisions, release } from "./today";
import { Written } from "./written";

const Artifacts = later(async () => (await import("../execution/artifacts")).Artifacts);
const Compared = later(async () => (await import("./compare")).Compared);
const Output = later(async () => (await import("../execution/output")).Output);
const RunGraph = later(async () => (await import("../execution/run-graph")).RunGraph);
const TaskParts = later(async () => (await import("../execution/task-parts")).TaskParts);

/** Larger DAGs are illegible as a diagram, so only their table is shown. */
const DIAGRAM_STEPS_MAX = 200;

/** Shows one run: its row balance, steps and outputs. */
export function RunPage({ path: [, id = ""] }: { path: readonly string[] }) {
  const answer = useAnswer<RunDetail>(`runs/${encodeURIComponent(id)}`);
  const other = address.value.query.get("with");
  return <Read answer={answer}>{(run) => (other ? <Compared run={run} other={other} /> : <One key={run.run} run={run} />)}</Read>;
}

function One({ run }: { run: RunDetail }) {
  const [repeated, setRepeated] = useState<Repeated | null>(null);
  const report = run.report;
  const began = Date.parse(run.started);
  const now = state(run.status);
  const dag = useAnswer<Dag>(`dags/${encodeURIComponent(run.dag)}`, true).data;
  const wanted = address.value.query.get("rows");
  // Links that were created before the report loaded refer to the first output.
  const output = wanted ? (report?.outputs.find((it) => it.name === wanted) ?? report?.outputs[0])?.name : undefined;
  const runs = useRunsOf(run);
  const children = runs.filter((it) => it.parent === run.run);
  const repeat: Deed = {
    does: "Verify reproducibility", path: `runs/${encodeURIComponent(run.run)}/repeat`, needs: "run.start", herd: run.herd,
    then: (answer) => {
      setRepeated(answer as Repeated);
      return null;
    },
  };
  const before = runs.find((it) => it.started < run.started && ended(it.status) && it.purpose !== "replay");
  const superseded = runs.some((it) => it.started > run.started);
  const good = runs.find((it) => it.started < run.started && it.status === "completed");
  // The steps and row counts of a task say nothing about its parts.
  const hasParts = run.parts.length > 0;
  const counted = report && (run.status === "completed" || run.status === "held");
  usePolling(`runs/${encodeURIComponent(address.value.path[1] ?? "")}`, run.status === "running");
  const workflow = useWorkflow(run);
  const failed = failedSteps(run, dag);
  const steps = dag && { graph: graph(dag), run, failed, uris: actualUris(run, dag) };
  const diagram = !hasParts && steps && steps.graph.rows.length <= DIAGRAM_STEPS_MAX && <Section title="Graph"><RunGraph {...steps} edges={dag.edges} /></Section>;
  const actions = workflow && ended(run.status) ? retryWorkflow(workflow) : release(run);
  return (
    <>
      <Head
        title={run.scenario} herd={run.herd} which={`run ${brief(run.run)}`} deeds={run.status === "completed" && run.purpose !== "replay" ? [repeat] : [...decisions(run), ...actions]} command={["runi", "runs", "show", run.run]}
        facts={
          <>
            <StateMark state={now} />
            <span>{run.millis === null ? "since " : `${duration(run.millis)}, started `}<time dateTime={run.started}>{moment(began) === moment(Date.now()) ? seconds(began) : moment(began)}</time> {zone.value}</span>
            {run.node && <span>on node <a href={to(["cluster", run.node])}>{plain(run.node)}</a></span>}
            {run.engine && <span>on engine {plain(run.engine)}</span>}
            {run.task && <span>task {plain(run.task.summary)}</span>}
            {run.partition && <span>for {plain(run.partition)}</span>}
            {run.parent && <span>{run.purpose === "replay" ? "replay of rows rejected by" : "rerun of"} <a href={to(["runs", run.parent])}>run <span class="code">{brief(run.parent)}</span></a></span>}
            {children.map((it) => <span key={it.run}>{it.purpose === "replay" ? "rows replayed" : "rerun"} by <a href={to(["runs", it.run])}>run <span class="code">{brief(it.run)}</span></a></span>)}
            <Origin run={run} />
            {workflow && <a href={to(["workflows", workflow.id])}>Workflow {plain(workflow.name)}</a>}
            <a href={to(["pipelines", run.herd, run.scenario])}>All runs</a>
            {before && <a href={here({ with: before.run })}>Compare with previous run</a>}
          </>
        }
      />
      {!ended(run.status) && <Why run={run.run} />}
      <Problems run={run} earlier={good?.partition === run.partition} />
      {counted && !hasParts && <Equation run={run} report={report} later={superseded} />}
      {hasParts && run.status === "completed" && <p class="sum"><Receipt run={run} later={superseded} /></p>}
      {repeated && <Comparison of={repeated} />}
      <div class="sheet">
        <div>
          {hasParts && <TaskParts run={run} />}
          {/* After a failure, the traceback comes first. */}
          {run.status !== "failed" && diagram}
          <Output run={run} failed={failed} />
          {run.status === "failed" && diagram}
          {(hasParts || run.task) && ended(run.status) && <Artifacts run={run} />}
          {!hasParts && (
            <Section title="Steps" aside={report && inSlices(report.steps)}>
              {steps ? <StepTable {...steps} /> : <None>The DAG of this run is not available.</None>}
            </Section>
          )}
          {output && <Written run={run.run} herd={run.herd} output={output} held={run.status === "held"} />}
          {output && address.value.query.get("history") && <History run={run} output={output} />}
          {report && report.warnings.length > 0 && (
            <Section title="Warnings"><ul class="plainly">{report.warnings.map((it) => <li key={it.message}>{capital(plain(it.message))}. <ErrorCode code={it.code} /></li>)}</ul></Section>
          )}
          <Log run={run.run} />
        </div>
        <aside class="notes">
          {run.status === "failed" && <LastGood run={good} />}
          {report && report.rules.length > 0 && <Rules run={run.run} report={report} />}
          {report?.inputs && report.inputs.length > 0 && <Inputs inputs={report.inputs} />}
          {report?.inputs.map(({ name, unread }) => unread && <Unread key={name} source={name} of={unread} />)}
          {report && (report.outputs.length > 0 || report.dlq) && <Outputs run={run} report={report} dag={dag} />}
          <Used run={run} dag={dag} />
        </aside>
      </div>
    </>
  );
}

function Origin({ run }: { run: RunDetail }) {
  return (
    <>
      {run.trigger !== "unknown" && <span>trigger: {run.trigger}{run.user && `, by ${plain(run.user)}`}</span>}
      {run.deployment && <a href={to(["schedule", run.herd, run.deployment])}>Deployment {plain(run.deployment)}</a>}
    </>
  );
}

/** Returns the action that continues a workflow, if it has ended without completing. */
export function retryWorkflow({ id, herd, status }: Schemas["WorkflowDetail"]): Deed[] {
  if (status !== "failed" && status !== "cancelled") return [];
  const does = `Retry from ${status} scenario`;
  return [{ does, path: `workflows/${encodeURIComponent(id)}/retry`, needs: "run.start", herd, main: true, then: () => to(["workflows", id]) }];
}

/** Returns the workflow of a run, if it has one. */
function useWorkflow(run: RunDetail): Schemas["WorkflowDetail"] | undefined {
  // The lookup fails for a run without a workflow, so it is skipped in herds that have none.
  const possible = useAnswer<Schemas["WorkflowList"]>("workflows").data?.workflows.some((it) => it.herd === run.herd);
  const workflow = useAnswer<Schemas["WorkflowDetail"]>(possible ? `workflows/${encodeURIComponent(run.run)}` : null, true).data;
  return useAnswer<Schemas["WorkflowDetail"]>(workflow ? `workflows/${encodeURIComponent(workflow.id)}` : null).data;
}

function inSlices(steps: readonly StepReport[]): string | null {
  const slices = new Set(steps.map((it) => it.slice)).size;
  // The dead-letter queue is a destination, not a step in the table.
  return slices === 0 ? null : `${steps.filter((it) => it.step !== "dlq").length} in ${slices} ${slices === 1 ? "process" : "processes"}`;
}

function Why({ run }: { run: string }) {
  const why = useAnswer<Schemas["RunWait"]>(`runs/${encodeURIComponent(run)}/why`).data;
  // A run that has started waits only if its node is lost.
  if (!why?.reason || (why.status !== "pending" && why.cause !== "no-node")) return null;
  return (
    <section class="say waits block">
      <h2 class="state waits"><Mark shape="waiting" />Waiting: {plain(why.reason)}</h2>
      {why.change && <p>{capital(plain(why.change))}.</p>}
    </section>
  );
}

function Equation({ run, report: { rows, balance }, later }: { run: RunDetail; report: Report; later: boolean }) {
  // Joins combine several rows into one, and a row may go to several outputs.
  const adds = rows.read === rows.written + rows.quarantined + rows.filtered;
  return (
    <>
      <dl class={adds ? "equation adds" : "equation"} aria-label="Row balance">
        <div><dt>read</dt><dd>{count(rows.read)}</dd></div>
        <div><dt>written</dt><dd>{count(rows.written)}</dd></div>
        <div>
          <dt>{rows.quarantined > 0 ? <a href={to(["quarantine"], { run: run.run })}>rejected</a> : "rejected"}</dt>
          <dd class={rows.quarantined > 0 ? "is-wrong" : ""}>{count(rows.quarantined)}</dd>
        </div>
        <div><dt>filtered</dt><dd>{count(rows.filtered)}</dd></div>
      </dl>
      <Strip rows={rows} />
      <p class="sum">
        {balance && <span><span class="state"><Mark shape="completed" />No rows were lost or duplicated</span>: the control totals of all steps agree.</span>}
        {run.status === "completed" && <Receipt run={run} later={later} />}
      </p>
      {!adds && balance && <p class="sum">The totals differ from the rows read: {differences(balance).join(" ")}</p>}
    </>
  );
}

/** Shows the run's log, if the server has one. */
function Log({ run }: { run: string }) {
  const path = `runs/${encodeURIComponent(run)}/log`;
  const answer = useAnswer<Schemas["RunLogPage"]>(path);
  const lines = answer.data?.lines ?? [];
  if (lines.length === 0) return null;
  const save = () => download(`${run}-server.log`, lines.map((it) => `${it.at} ${it.level} ${it.text}\n`).join(""));
  return (
    <Section title="Server log" aside={<>{many(lines.length, "line")}. <button type="button" class="link" onClick={save}>Download</button></>}>
      <pre class="log" tabIndex={0}>{lines.map((it, i) => <span key={i} class={it.level === "ERROR" ? "wrong" : ""}>{it.at && `${seconds(Date.parse(it.at))}  `}{it.text.split("\n").map(plain).join("\n")}{"\n"}</span>)}</pre>
    </Section>
  );
}

/** Shows the last completed run, whose output readers see after a failure. */
function LastGood({ run: last }: { run: Run | undefined }) {
  if (!last) return <Section title="Last completed run"><None>None recorded.</None></Section>;
  return (
    <Section title="Last completed run">
      <dl class="pairs"><dt>Run</dt><dd class="code"><a href={to(["runs", last.run])}>{brief(last.run)}</a></dd><dt>Started</dt><dd>{moment(Date.parse(last.started))}</dd><dt>Wrote</dt><dd>{manyRows(last.rows?.written ?? 0)}</dd></dl>
    </Section>
  );
}

function Rules({ run, report }: { run: string; report: Report }) {
  const refusing = new Set(["quarantine", "fail-run", "hold-publish"]);
  return (
    <Section title="Rule violations">
      <Table>
        {[...report.rules].sort((a, b) => b.rows - a.rows).map((it) => (
          <tr key={`${it.node}/${it.rule}`}>
            <td class="name code" title={`${plain(it.rule)} at ${plain(it.node)}: ${it.action}`}>{it.action === "quarantine" && report.dlq ? <a href={to(["quarantine"], { run, rule: it.rule })}>{plain(it.rule)}</a> : plain(it.rule)}</td>
            <td class={`num ${refusing.has(it.action) ? "is-wrong" : ""}`}>{count(it.rows)}</td>
          </tr>
        ))}
      </Table>
    </Section>
  );
}

/** Shows the run's inputs, which identify the file versions behind a result. */
function Inputs({ inputs }: { inputs: readonly Input[] }) {
  return (
    <Section title="Inputs">
      <Table>
        {inputs.map((it) => {
          const [first] = it.files;
          const others = it.files.length - 1 + it.more;
          return (
            <tr key={it.name}>
              <td class="name" title={plain(it.uri)}>{file(first?.name ?? it.uri)}{others > 0 && <span class="quiet"> and {many(others, "file")}</span>}</td>
              <td class="num code quiet" title={it.sha256 && `SHA-256 of the input: ${it.sha256}`}>{it.sha256.slice(0, 7)}</td>
              <td class="num">{it.files.length > 0 && it.more === 0 ? bytes(it.files.reduce((sum, { bytes: size }) => sum + size, 0)) : "–"}</td>
            </tr>
          );
        })}
      </Table>
    </Section>
  );
}

/** Shows the files that a source saw in its directory and did not read. The quotes reveal spaces at the ends of a name. */
function Unread({ source, of: { files, more } }: { source: string; of: Schemas["UnreadFiles"] }) {
  return (
    <Section title={`Not read by “${plain(source)}”`}>
      <Table>
        {files.map((it, i) => <tr key={i}><td class="unread">“{plain(it.name)}”</td><td class="num quiet">{plain(it.reason)}</td></tr>)}
      </Table>
      {more > 0 && <p class="more">and {count(more)} more</p>}
    </Section>
  );
}

function Outputs({ run, report, dag }: { run: RunDetail; report: Report; dag: Dag | undefined }) {
  return (
    <Section title={run.status === "held" ? "Staged outputs" : "Outputs"}>
      <Table>
        {report.outputs.map((it) => <tr key={it.name}><td class="name" title={plain(it.uri)}><a href={here({ rows: it.name })}>{file(it.uri)}</a></td><td class="num">{it.bytes > 0 ? bytes(it.bytes) : manyRows(it.rows)}</td><td class="num"><a href={to(["datasets"], { at: it.name in run.overrides ? it.uri : dag?.nodes.find(({ name }) => name === it.name)?.uri ?? file(it.uri) })}>lineage</a></td></tr>)}
        {report.dlq && report.dlq.rows > 0 && <tr><td class="name" title={plain(report.dlq.uri)}><a href={to(["quarantine"], { run: run.run })}>{file(report.dlq.uri)}</a></td><td class="num" colSpan={2}>{count(report.dlq.rows)} rejected</td></tr>}
      </Table>
      {report.outputs.some((it) => it.changes) && (
        <Table label="Changed rows" head={<tr><th>Table</th><th class="num">Inserted</th><th class="num">Updated</th><th class="num">Unchanged</th><th class="num">Deleted</th></tr>}>
          {report.outputs.map(({ name, uri, changes }) => changes && <tr key={name}><td class="name" title={plain(uri)}>{file(uri)}</td><td class="num">{count(changes.inserted)}</td><td class="num">{count(changes.updated)}</td><td class="num">{count(changes.unchanged)}</td><td class="num">{count(changes.deleted)}</td></tr>)}
        </Table>
      )}
    </Section>
  );
}

/** Descriptions of a run's links to external systems. */
const ELSEWHERE: Readonly<Record<string, string>> = { trace: "timing by stage and step", dashboard: "server metrics during the run" };

function Used({ run, dag }: { run: RunDetail; dag: Dag | undefined }) {
  return (
    <Section title="Details">
      <dl class="pairs">
        <dt>Run</dt><dd class="code">{run.run}</dd>
        <dt>Herd</dt><dd>{plain(run.herd)}</dd>
        <dt>DAG</dt><dd class="code" title={run.dag}>{brief(run.dag)}</dd>
        {Object.keys(run.parameters).length > 0 && <><dt>Parameters</dt><dd>{Object.entries(run.parameters).map(([name, value]) => <span key={name} class="each code">{name} = {plain(value)}</span>)}</dd></>}
        {Object.keys(run.connections).length > 0 && <><dt>Connections</dt><dd>{Object.entries(run.connections).map(([name, address]) => <span key={name} class="each code">{plain(name)} = {plain(address)}</span>)}</dd></>}
        {Object.keys(run.overrides).length > 0 && <><dt>Overrides</dt><dd>{Object.entries(run.overrides).map(([step, uri]) => <span key={step} class="each code">{plain(step)} = {file(uri)}</span>)}</dd></>}
        {dag && declared(dag).map((it) => <><dt>Contract</dt><dd><a href={to(["contracts", it.id], { version: it.version, herd: run.herd })}>{plain(it.id)} {it.version}</a></dd></>)}
        {Object.entries(run.links).map(([name, link]) => <><dt>{capital(name)}</dt><dd><a href={link} rel="noreferrer">{ELSEWHERE[name] ?? plain(name)}</a></dd></>)}
        {run.report && <><dt>Isolation</dt><dd>{run.report.isolation}</dd></>}
        {run.lock.length > 0 && <><dt>Plugins</dt><dd>{run.lock.map((it) => <span key={it} class="each">{it.split(" ").slice(0, 2).join(" ").replace(/^io\.runink\./, "")}</span>)}</dd></>}
        {Object.keys(run.settings).length > 0 && <><dt>Settings</dt><dd>{Object.entries(run.settings).map(([name, value]) => <span key={name} class="each">{plain(name.replace(/^io\.runink\./, ""))} = {plain(value)}</span>)}</dd></>}
      </dl>
    </Section>
  );
}
