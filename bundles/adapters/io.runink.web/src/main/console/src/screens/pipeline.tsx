import { to } from "../address";
import { query, useAnswer, useAnswers, type Answer } from "../api";
import { graph } from "../graph";
import { useDeployments } from "../herd";
import { ended, state, type Pipeline } from "../judge";
import type { Dag, Deployment, Run, RunDetail, Schemas } from "../model";
import { Copy } from "../parts/deeds";
import { Head, Section } from "../parts/frame";
import { Mark, StateMark } from "../parts/marks";
import { Rail, railWidth, StepName } from "../parts/rail";
import { None, Read, Trouble, Waiting } from "../parts/say";
import { Rows, Table } from "../parts/table";
import { RunButton } from "../runs/button";
import { FailedPartitions } from "../runs/failures";
import { brief, count, duration, many, plain } from "../text";
import { clock, date, moment, zone } from "../time";
import { small } from "./pipelines";
import { Scenario } from "./scenario";
import { triggers } from "./schedule";
import { byStep, declared, flow, title } from "./steps";

/** The number of runs that fit side by side at a width of 1440 pixels. */
const SHOWN = 24;

/** Shows one pipeline as a grid of its steps and latest runs. */
export function PipelinePage({ path: [, herd = "", name = ""] }: { path: readonly string[] }) {
  const pipeline = useAnswer<Schemas["PipelineDetail"]>(query(`pipelines/${encodeURIComponent(name)}`, { herd }));
  const deployments = useDeployments();
  return <Read answer={pipeline}>{(it) => <One pipeline={it} deployed={deployments} />}</Read>;
}

function One({ pipeline, deployed }: { pipeline: Schemas["PipelineDetail"]; deployed: Answer<{ deployments: readonly Deployment[] }> }) {
  const { runs: [latest], counts } = pipeline;
  const deployments = deployed.data?.deployments.filter((it) => it.scenarios.includes(pipeline.name) && it.herd === pipeline.herd);
  const runs = pipeline.runs.slice(0, SHOWN).reverse();
  const dag = useAnswer<Dag>(`dags/${encodeURIComponent(pipeline.dag)}`, true);
  const report = useAnswer<RunDetail>(latest ? `runs/${encodeURIComponent(latest.run)}` : null, latest && ended(latest.status)).data?.report ?? null;
  const all = counts.active + counts.completed + counts.failed + counts.cancelled;
  return (
    <>
      <Head
        title={pipeline.name} herd={pipeline.herd}
        facts={!latest ? <span>No runs yet</span> : <><StateMark state={state(latest.status)} word={`Last run ${latest.status} ${moment(Date.parse(latest.started))} ${zone.value}`} /><a href={to(["runs"], { herd: pipeline.herd, pipeline: pipeline.name })}>{count(counts.completed)} of {many(all, "run")} completed</a></>}
      >
        <div class="do"><RunButtons pipeline={pipeline} deployments={deployments} /><Copy words={["runi", "pipelines", "show", pipeline.name, "--herd", pipeline.herd]} /></div>
      </Head>
      {deployments?.map((it) => <FailedPartitions key={it.name} of={it} />)}
      <div class="sheet">
        <div>
          <Section title="Steps and latest runs" aside={latest && <>Row counts from <a href={to(["runs", latest.run])}>run {brief(latest.run)}</a></>}>
            {dag.data ? <Grid dag={dag.data} runs={runs} all={pipeline.runs} latest={latest} /> : dag.problem ? <Bare runs={runs} all={pipeline.runs} /> : <Waiting />}
          </Section>
          {dag.data && <Scenario dag={dag.data} report={report} />}
        </div>
        <aside class="notes">
          <Section title="Triggers">
            {!deployments ? (deployed.problem ? <Trouble problem={deployed.problem} /> : <Waiting />) : deployments.length === 0 ? <None>No triggers. Use <span class="code">runi deploy</span> to add a schedule, file or dataset trigger.</None> : (
              <Table>{deployments.map((it) => <tr key={it.name}><td class="name"><a href={to(["schedule", it.herd, it.name])}>{plain(it.name)}</a><br /><span class="quiet">{triggers(it)}</span></td><td class="num quiet">{it.paused ? "paused" : it.next[0] ? moment(Date.parse(it.next[0])) : ""}</td></tr>)}</Table>
            )}
          </Section>
          <Section title="Details">
            <dl class="pairs">
              {dag.data && declared(dag.data).map((it) => <><dt>Contract</dt><dd><a href={to(["contracts", it.id], { version: it.version, herd: pipeline.herd })}>{plain(it.id)} {it.version}</a></dd></>)}
              {dag.data && <><dt>Owner</dt><dd>{[...new Set(declared(dag.data).flatMap((it) => (it.owner ? [plain(it.owner)] : [])))].join(", ") || "not specified"}</dd></>}
              <dt>Herd</dt><dd>{plain(pipeline.herd)}</dd>
              <dt>DAG</dt><dd class="code" title={pipeline.dag}>{brief(pipeline.dag)}</dd>
            </dl>
          </Section>
        </aside>
      </div>
    </>
  );
}

/** A deployment can replace the DAG's inputs and outputs, so nothing starts until the deployments are known. */
function RunButtons({ pipeline, deployments }: { pipeline: Pipeline; deployments: readonly Deployment[] | undefined }) {
  if (!deployments) return null;
  if (deployments.length === 0) return <RunButton target={{ herd: pipeline.herd, name: pipeline.name, dag: pipeline.dag }} />;
  return <>{deployments.map((it) => <RunButton key={it.name} target={it} label={deployments.length > 1 || it.workflow ? `Run ${plain(it.name)} now` : undefined} />)}</>;
}

function RunHeads({ runs, all }: { runs: readonly Run[]; all: readonly Run[] }) {
  const longest = Math.max(1, ...runs.map((it) => it.millis ?? 0));
  const latest = runs.at(-1);
  return (
    <>
      {runs.map((it, i) => {
        const high = Math.max(1, (34 * (it.millis ?? 0)) / longest);
        const { tone, word } = small(all, it);
        const says = `${moment(Date.parse(it.started))}, ${it.millis === null ? "running" : duration(it.millis)}: ${word}`;
        return (
          <th key={it.run} class={`r${i < runs.length - NARROW ? " old" : ""}${it === latest ? " at" : ""}`}>
            <a href={to(["runs", it.run])} title={says} aria-label={says}>
              <svg width="12" height="34" aria-hidden="true"><rect class={tone === "wrong" ? "f-wrong" : tone === "waits" ? "f-waits" : "f-data"} x="1" y={34 - high} width="10" height={high} /></svg>
            </a>
          </th>
        );
      })}
    </>
  );
}

/** The number of runs that fit on a phone. */
const NARROW = 7;
/** The number of columns that a label spans. */
const LABEL = 3;

/** Labels the bars with the start of each day, or with times if all runs are on the same day. */
function Days({ runs }: { runs: readonly Run[] }) {
  const at = runs.map((it) => Date.parse(it.started));
  const write = date(at[0] ?? 0) === date(at.at(-1) ?? 0) ? clock : date;
  const labels: { text: string; wide: number; old: boolean }[] = [];
  at.forEach((it, i) => {
    const last = labels.at(-1);
    const text = write(it);
    const old = i < runs.length - NARROW;
    if (last && last.old === old && (last.text === text || last.wide < LABEL)) last.wide++;
    else labels.push({ text, wide: 1, old });
  });
  return <tr aria-hidden="true">{labels.map((it, i) => <td key={i} class={`day${it.old ? " old" : ""}`} colSpan={it.wide}>{it.wide >= LABEL && (i === 0 || labels[i - 1]?.text !== it.text) && it.text}</td>)}</tr>;
}

function Grid({ dag, runs, all, latest }: { dag: Dag; runs: readonly Run[]; all: readonly Run[]; latest: Run | undefined }) {
  const over = runs.filter((it) => ended(it.status) || it.status === "held");
  const details = useAnswers<RunDetail>(over.map((it) => `runs/${encodeURIComponent(it.run)}`), true);
  const reports = new Map(over.map((it, i) => [it.run, details[i]?.data?.report ?? null]));
  const states = new Map(runs.map((it) => [it, small(all, it)]));
  const drawn = graph(dag);
  const report = reports.get(latest?.run ?? "") ?? null;
  const steps = byStep(report);
  const lines = flow(drawn, report);
  const wide = railWidth(drawn);
  return (
    <>
      <Table kind="steps runs" label="Steps by run" head={<><tr><th rowSpan={2}>Step and output rows</th><RunHeads runs={runs} all={all} /></tr><Days runs={runs} /></>}>
        <Rows items={drawn.rows} columns={runs.length + 1} row={(row) => {
          const step = steps.get(row.node.name);
          return (
            <tr key={row.node.name}>
              <th scope="row">
                <div class="step">
                  <Rail row={row} flow={lines} wide={wide} rejected={step?.rejected ?? 0} filtered={0} />
                  <StepName name={title(row)} passed={step?.rowsOut ?? null} rejected={step?.rejected ?? 0} filtered={0} />
                </div>
              </th>
              {runs.map((run, i) => <Cell key={run.run} run={run} old={i < runs.length - NARROW} at={run === latest} step={row.node.name} report={reports.get(run.run) ?? null} whole={states.get(run) ?? small(all, run)} />)}
            </tr>
          );
        }} />
      </Table>
      {details.some((it) => !it.data && !it.problem) && <p class="more" role="status">Loading reports for {many(runs.length, "run")}: {count(details.filter((it) => it.data).length)} so far</p>}
      {latest && <p class="key">
        <span><Mark shape="fine" />OK</span>
        <span class="is-waits"><Mark shape="rejected" />rows rejected</span>
        <span class="is-wrong"><Mark shape="rejected" />more rows rejected than usual</span>
        <span class="is-wrong"><Mark shape="failed" />failed</span>
        <span class="is-waits"><Mark shape="held" />held</span>
        <span>empty: no report</span>
        <span>Bars show run duration, up to {duration(Math.max(0, ...runs.map((it) => it.millis ?? 0)))}</span>
      </p>}
    </>
  );
}

interface CellProps {
  readonly run: Run;
  readonly report: RunDetail["report"];
  readonly step: string;
  readonly whole: ReturnType<typeof small>;
  readonly old: boolean;
  readonly at: boolean;
}

/**
 * Shows a run's result at a step. The run's state appears at the steps that its problems name, or else at those that
 * rejected rows.
 */
function Cell({ run, report, step, whole, old, at }: CellProps) {
  const done = byStep(report).get(step);
  const broke = report?.rules.some((it) => it.node === step && (it.action === "fail-run" || it.action === "hold-publish"));
  const shape = broke && run.status !== "completed" ? whole.shape : !done ? null : whole.shape === "rejected" && done.rejected > 0 ? "rejected" : "fine";
  return <td class={`r${old ? " old" : ""}${at ? " at" : ""}${shape && shape !== "fine" ? ` is-${whole.tone}` : ""}`}>{shape && <Mark shape={shape} label={shape === "fine" ? "OK" : whole.word} />}</td>;
}

/** Shows only the runs, for a pipeline whose DAG is unavailable. */
function Bare({ runs, all }: { runs: readonly Run[]; all: readonly Run[] }) {
  return <Table kind="runs"><tr><th scope="row">Runs</th><RunHeads runs={runs} all={all} /></tr></Table>;
}
