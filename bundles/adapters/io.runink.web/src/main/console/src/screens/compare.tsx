import { go, here, to } from "../address";
import { useAnswer } from "../api";
import { both, builds, steps, type Both, type Build } from "../compare";
import { graph } from "../graph";
import { useRunsOf } from "../herd";
import { ended } from "../judge";
import type { Dag, Report, Run, RunDetail } from "../model";
import { Head, Section } from "../parts/frame";
import { Rail, railWidth, StepName } from "../parts/rail";
import { None, Read } from "../parts/say";
import { Rows, Table } from "../parts/table";
import { brief, bytes, count, duration, many, plain, signed } from "../text";
import { moment, zone } from "../time";
import { byStep, flow, title } from "./steps";

/** Compares two runs side by side. */
export function Compared({ run, other }: { run: RunDetail; other: string }) {
  const answer = useAnswer<RunDetail>(`runs/${encodeURIComponent(other)}`);
  return <Read answer={answer}>{(before) => <Beside now={run} before={before} />}</Read>;
}

/** The number of runs to choose from. */
const OFFERED = 100;

function Beside({ now, before }: { now: RunDetail; before: RunDetail }) {
  const same = useRunsOf(now).filter((it) => ended(it.status)).slice(0, OFFERED);
  const dag = useAnswer<Dag>(`dags/${encodeURIComponent(now.dag)}`, true).data;
  const older = useAnswer<Dag>(`dags/${encodeURIComponent(before.dag)}`, true).data;
  const other = builds(before.lock, now.lock);
  const choices = (chosen: Run, without: Run) => [...new Map([chosen, ...same].map((it) => [it.run, it])).values()].filter((it) => it === chosen || it.run !== without.run).sort((a, b) => b.started.localeCompare(a.started));
  return (
    <>
      <Head title={now.scenario} herd={now.herd} which="run comparison" command={["runi", "runs", "show", now.run]} facts={<span>{difference(now, before, other)}. Times in {zone.value}</span>}>
        <form class="fields" onSubmit={(it) => it.preventDefault()}>
          <Choice label="Run" chosen={now} all={choices(now, before)} pick={(id) => to(["runs", id], { with: before.run })} />
          <Choice label="Compared with" chosen={before} all={choices(before, now)} pick={(id) => here({ with: id })} />
        </form>
      </Head>
      <div class="sheet">
        <div>
          <Section title="Rows and time" aside={<a href={here({ with: null })}>Back to run {brief(now.run)}</a>}><Figures before={before} now={now} /></Section>
          <Section title="Steps" aside={now.dag === before.dag ? "both runs used the same DAG" : "the DAGs differ"}>
            {dag ? <StepsBeside dag={dag} older={older} before={before.report} now={now.report} /> : <None>The DAG of this run is not available.</None>}
          </Section>
        </div>
        <aside class="notes">
          <Section title="Rule violations"><Rules before={before.report} now={now.report} /></Section>
          <Section title="Plugins"><Builds all={other} same={now.lock.length - other.filter((it) => it.now).length} /></Section>
        </aside>
      </div>
    </>
  );
}

/** Summarizes the differences in rejected rows, duration and code. */
function difference(now: RunDetail, before: RunDetail, other: readonly Both<Build>[]): string {
  const refused = (now.rows?.quarantined ?? 0) - (before.rows?.quarantined ?? 0);
  const longer = (now.millis ?? 0) - (before.millis ?? 0);
  const said = [
    refused === 0 ? "Same number of rejected rows" : `${many(Math.abs(refused), refused > 0 ? "more row" : "fewer row")} rejected`,
    ...(now.millis === null || before.millis === null ? [] : [longer === 0 ? "same duration" : `${duration(Math.abs(longer))} ${longer > 0 ? "slower" : "faster"}`]),
    now.dag === before.dag ? "same DAG" : "different DAG",
    other.length === 0 ? "same plugins" : `${many(other.length, "plugin")} with a different build`,
  ];
  return said.join(", ");
}

function Choice({ label, chosen, all, pick }: { label: string; chosen: Run; all: readonly Run[]; pick: (id: string) => string }) {
  return (
    <label>{label}<select value={chosen.run} onChange={(it) => go(pick(it.currentTarget.value))}>
      {all.map((it) => <option key={it.run} value={it.run}>{brief(it.run)}, {moment(Date.parse(it.started))}{it.status === "completed" ? "" : `, ${it.status}`}</option>)}
    </select></label>
  );
}

interface ChangeProps {
  readonly before: number | null | undefined;
  readonly now: number | null | undefined;
  readonly write?: (value: number) => string;
  /** Whether an increase is bad, as for rejected rows. */
  readonly bad?: boolean;
}

/** Renders three cells: the earlier value, the current value and the difference. */
function Change({ before, now, write = count, bad = false }: ChangeProps) {
  const by = before == null || now == null ? null : now - before;
  return (
    <>
      <td class="num second wide">{before == null ? "–" : write(before)}</td>
      <td class="num">{now == null ? "–" : write(now)}</td>
      <td class={`num ${by === null || by === 0 ? "zero" : bad && by > 0 ? "is-wrong" : ""}`}>{by === null ? "–" : signed(by, write)}</td>
    </>
  );
}

const CHANGE = <><th class="num wide">Before</th><th class="num">Now</th><th class="num">Difference</th></>;

function Figures({ before, now }: { before: RunDetail; now: RunDetail }) {
  const memory = (report: Report | null) => (report && report.steps.length > 0 ? Math.max(...report.steps.map((it) => it.memoryPeakBytes)) : null);
  return (
    <Table head={<tr><th class="grow"><span class="unseen">Metric</span></th>{CHANGE}</tr>}>
      <tr><td>Duration</td><Change before={before.millis} now={now.millis} write={duration} /></tr>
      {(["read", "written", "quarantined", "filtered"] as const).map((key) => <tr key={key}><td>Rows {key === "quarantined" ? "rejected" : key}</td><Change before={before.rows?.[key]} now={now.rows?.[key]} bad={key === "quarantined"} /></tr>)}
      <tr><td>Peak process memory</td><Change before={memory(before.report)} now={memory(now.report)} write={bytes} /></tr>
    </Table>
  );
}

function StepsBeside({ dag, older, before, now }: { dag: Dag; older: Dag | undefined; before: Report | null; now: Report | null }) {
  const drawn = graph(dag);
  const lines = flow(drawn, now);
  const wide = railWidth(drawn);
  const [old, late] = [byStep(before), byStep(now)];
  const { changed, gone } = older ? steps(older, dag) : { changed: new Map<string, string>(), gone: [] };
  return (
    <Table
      kind="steps" label="Steps of both runs" foot={gone.length > 0 && <span>Removed steps: {gone.map(plain).join(", ")}</span>}
      head={<tr><th>Step and output rows</th>{CHANGE}<th class="num wide">Busy before</th><th class="num wide">Busy now</th></tr>}
    >
      <Rows items={drawn.rows} columns={6} row={(row) => {
        const { name } = row.node;
        const [was, is] = [old.get(name), late.get(name)];
        return (
          <tr key={name}>
            <th scope="row">
              <div class="step">
                <Rail row={row} flow={lines} wide={wide} rejected={is?.rejected ?? 0} filtered={0} fate={changed.has(name) ? "here" : undefined} />
                <StepName name={title(row)} passed={is?.rowsOut ?? null} rejected={is?.rejected ?? 0} filtered={0} note={changed.get(name)} />
              </div>
            </th>
            <Change before={was?.rowsOut} now={is?.rowsOut} />
            <td class="num second wide">{was ? duration(was.millis) : "–"}</td>
            <td class="num wide">{is ? duration(is.millis) : "–"}</td>
          </tr>
        );
      }} />
    </Table>
  );
}

function Rules({ before, now }: { before: Report | null; now: Report | null }) {
  const all = both(before?.rules ?? [], now?.rules ?? [], (it) => `${it.rule} at ${it.node}`).sort((a, b) => (b.now?.rows ?? 0) - (a.now?.rows ?? 0));
  if (all.length === 0) return <None>No violations in either run.</None>;
  return (
    <Table head={<tr><th>Rule</th><th class="num">Before</th><th class="num">Now</th></tr>}>
      {all.map((it) => {
        const [was, is] = [it.before?.rows ?? 0, it.now?.rows ?? 0];
        return <tr key={it.name}><td class="name code" title={plain(it.name)}>{plain(it.now?.rule ?? it.before?.rule ?? "")}</td><td class="num second">{count(was)}</td><td class={`num ${is > was ? "is-wrong" : is === 0 ? "zero" : ""}`}>{count(is)}</td></tr>;
      })}
    </Table>
  );
}

function Builds({ all, same }: { all: readonly Both<Build>[]; same: number }) {
  if (all.length === 0) return <None>All {count(same)} plugin builds are identical.</None>;
  const named = (it: Build | null, other: Build | null) => (it ? `${it.version}${it.version === other?.version ? ` ${it.sha256.slice(0, 7)}` : ""}` : "none");
  return (
    <>
      <dl class="pairs">{all.map((it) => <><dt>{plain(it.name)}</dt><dd>{plain(named(it.now, it.before))}, was {plain(named(it.before, it.now))}</dd></>)}</dl>
      <p class="more">{count(same)} more unchanged</p>
    </>
  );
}
