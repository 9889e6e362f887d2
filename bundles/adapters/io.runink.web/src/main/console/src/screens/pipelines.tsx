import { address, settle, to } from "../address";
import { useAnswer } from "../api";
import { useDeployments, usePipelines, useRejected, useRuns } from "../herd";
import { needs, rejectsMore, state, waiting, withRuns, type Pipeline, type Shape } from "../judge";
import type { Run, Today } from "../model";
import { deploymentProblems, unhealthy } from "../overview/health";
import { Head } from "../parts/frame";
import { later } from "../parts/later";
import { Mark, StateMark } from "../parts/marks";
import { None, Read } from "../parts/say";
import { Rows, Table } from "../parts/table";
import { duration, many, plain } from "../text";
import { moment, zone } from "../time";
import { Figure } from "./today";

const RunList = later(async () => (await import("../runs/list")).RunList);

const LATEST = 14;

/** Lists all pipelines with their latest runs. */
export function Pipelines() {
  // Earlier versions listed the runs at this URL.
  return address.value.query.has("runs") ? <RunList /> : <PipelineList />;
}

function PipelineList() {
  const listed = usePipelines();
  const runs = useRuns().data?.runs ?? [];
  const deployments = useDeployments().data?.deployments ?? [];
  const alerts = useAnswer<Today>("today").data?.notices ?? [];
  const rejected = useRejected(true).data;
  const { query } = address.value;
  const text = (query.get("find") ?? "").toLowerCase();
  return (
    <Read answer={listed}>
      {(data) => {
        const all = withRuns(data.pipelines, runs);
        const found = all.filter((it) => it.name.toLowerCase().includes(text));
        return (
          <>
            <Head title={many(all.length, "pipeline")} facts={<span>{many(data.pipelines.reduce((sum, { counts: it }) => sum + it.active + it.completed + it.failed + it.cancelled, 0), "run")}, times in {zone.value}</span>} command={["runi", "pipelines", "list"]}>
              <form class="fields" role="search" onSubmit={(it) => it.preventDefault()}>
                <label>Find<input type="search" value={query.get("find") ?? ""} placeholder="name" onInput={(it) => settle({ find: it.currentTarget.value })} /></label>
                <a class="button main" href={to(["new"])}>New pipeline</a>
              </form>
            </Head>
            <div class="block">
              <PipelineTable all={found} troubled={unhealthy(all, deployments, needs(all, alerts, rejected && waiting(rejected)), deploymentProblems(deployments, all))} />
              {found.length === 0 && <None>{text ? `No results for “${plain(text)}”.` : "No pipeline has run yet."}</None>}
            </div>
          </>
        );
      }}
    </Read>
  );
}

function PipelineTable({ all, troubled }: { all: readonly Pipeline[]; troubled: ReadonlyMap<Pipeline | null, ReturnType<typeof state>> }) {
  const failing = useDeployments().data?.deployments.filter((it) => it.failures.count > 0) ?? [];
  return (
    <Table head={<tr><th>State</th><th>Pipeline</th><th class="wide">Herd</th><th class="wide">Latest runs</th><th class="num">Last run</th><th class="num wide">Duration</th><th class="num wide">Read</th><th class="num wide">Rejected</th></tr>}>
      <Rows items={all} columns={8} row={(it) => {
        const [latest] = it.runs;
        const shown = troubled.get(it) ?? (latest && state(latest.status));
        const failed = failing.filter((of) => of.herd === it.herd && of.scenarios.includes(it.name)).reduce((sum, of) => sum + of.failures.count, 0);
        return (
          <tr key={`${it.herd}/${it.name}`}>
            <td>{failed > 0 ? <StateMark state={state("failed")} word={many(failed, "failed partition")} /> : shown ? <StateMark state={shown} /> : <span class="quiet">No runs</span>}</td>
            <td class="name" title={plain(it.name)}><a href={to(["pipelines", it.herd, it.name])}>{plain(it.name)}</a></td>
            <td class="wide second">{plain(it.herd)}</td>
            <td class="wide"><Latest runs={it.runs} /></td>
            <td class="num">{latest ? <time dateTime={latest.started}>{moment(Date.parse(latest.started))}</time> : "–"}</td>
            <td class="num wide">{latest?.millis == null ? "–" : duration(latest.millis)}</td>
            <Figure value={latest?.rows?.read} wide />
            <Figure value={latest?.rows?.quarantined} wide wrong={latest !== undefined && rejectsMore(it.runs, latest)} />
          </tr>
        );
      }} />
    </Table>
  );
}

/** Returns a run's icon: a dot for a normal run, or else the icon of its state. */
export function small(runs: readonly Run[], run: Run): { shape: Shape; tone: string; word: string } {
  const { shape, tone, word } = state(run.status);
  if (run.status !== "completed") return { shape, tone, word };
  if (rejectsMore(runs, run)) return { shape: "rejected", tone: "wrong", word: "more rows rejected than usual" };
  return run.rows?.quarantined ? { shape: "rejected", tone: "waits", word: "rows rejected" } : { shape: "fine", tone: "", word: "OK" };
}

function Latest({ runs }: { runs: readonly Run[] }) {
  return (
    <span class="latest">
      {runs.slice(0, LATEST).reverse().map((it) => {
        const { shape, tone, word } = small(runs, it);
        return <span key={it.run} class={tone && `is-${tone}`} title={`${moment(Date.parse(it.started))}: ${word}`}><Mark shape={shape} label={word} /></span>;
      })}
    </span>
  );
}

