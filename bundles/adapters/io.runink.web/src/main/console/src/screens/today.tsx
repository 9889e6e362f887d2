import { to } from "../address";
import { useAnswer, useAnswers, type Problem } from "../api";
import { graph } from "../graph";
import { herd, ours, useDatasetStates, useDeployments, usePipelines, useRejected, useRuns } from "../herd";
import { ended, hours, needs, pipelines, rejectsMore, since, state, usual, usualMillis, waiting, withRuns, type Need, type Pipeline, type State } from "../judge";
import { me } from "../me";
import type { Dag, Deployment, Notice, Report, Run, RunDetail, Schemas } from "../model";
import { behind, withDatasets, type DatasetStatus } from "../overview/datasets";
import { deploymentProblems, repeats, undelivered, unhealthy } from "../overview/health";
import { DatasetsItem, DeploymentItem, ReceiverItem } from "../overview/problems";
import { Reached, Spark, Strip } from "../parts/bars";
import { Deeds, type Deed, type Look } from "../parts/deeds";
import { Head, Section } from "../parts/frame";
import { InHerd } from "../parts/herd";
import { Mark, StateMark } from "../parts/marks";
import { Message, None, Trouble, Waiting } from "../parts/say";
import { Rows, Table } from "../parts/table";
import { brief, count, duration, many, plain, rows } from "../text";
import { clock, day, moment, zone } from "../time";

/** The overview: whether data is correct and on time, and what to do if it is not. */
export function TodayPage() {
  const sources = { Runs: useRuns(), Pipelines: usePipelines(), Deployments: useDeployments(), Datasets: useDatasetStates(), Alerts: useAnswer<Schemas["AlertList"]>("notices") };
  if (Object.values(sources).some((it) => !it.data && !it.problem)) return <Waiting />;
  const runs = sources.Runs.data?.runs ?? [];
  return (
    <Today
      runs={runs}
      listed={sources.Pipelines.data?.pipelines ?? pipelines(runs)}
      deployments={sources.Deployments.data?.deployments ?? []}
      datasets={sources.Datasets.data?.datasets ?? []}
      notices={(sources.Alerts.data?.notices ?? []).filter(ours)}
      receivers={sources.Alerts.data?.receivers ?? []}
      unavailable={Object.entries(sources).flatMap(([name, { problem }]) => (problem ? [{ name, problem }] : []))}
    />
  );
}

interface TodayProps {
  readonly runs: readonly Run[];
  readonly listed: readonly Pipeline[];
  readonly deployments: readonly Deployment[];
  readonly datasets: readonly DatasetStatus[];
  readonly notices: readonly Notice[];
  readonly receivers: readonly Schemas["ReceiverStatus"][];
  /** The lists that are missing or stale. Without them, the page cannot call a pipeline healthy. */
  readonly unavailable: readonly { name: string; problem: Problem }[];
}

const DAY = 86_400_000;
const LATEST = 12;
/** The limits on pending runs that are checked for approvals, per pipeline and in total. Each costs a request. */
const PENDING = { each: 5, all: 30 };

function Today({ runs, listed, deployments, datasets, notices, receivers, unavailable }: TodayProps) {
  const now = Date.now();
  const all = withRuns(listed, runs);
  const rejected = useRejected(true).data;
  const left = rejected && waiting(rejected);
  const pending = all.flatMap((it) => it.runs.filter((run) => run.status === "pending").slice(-PENDING.each)).slice(0, PENDING.all);
  const approvals = useAnswers<RunDetail>(pending.map((it) => `runs/${encodeURIComponent(it.run)}`)).flatMap(({ data }) => (data?.task?.choices.includes("approve") ? [data.run] : []));
  const workflows = (useAnswer<Schemas["WorkflowList"]>("workflows").data?.workflows ?? []).filter((it) => ours(it) && it.ended === null);
  const problems = deploymentProblems(deployments, all);
  const open = needs(all, notices.filter((it) => !repeats(it, problems)), left, approvals);
  const unreached = undelivered(notices);
  const due = behind(datasets);
  const dueHerds = [...new Set(due.map((it) => it.herd))];
  const items = open.length + problems.length + dueHerds.length + unreached.length;
  const troubled = withDatasets(unhealthy(all, deployments, open, problems), all, datasets);
  const active = all.filter((it) => it.runs.length > 0 || troubled.has(it));
  const recent = since(runs, now - DAY);
  const failed = recent.filter((it) => it.status === "failed").length;
  const working = runs.filter((it) => !ended(it.status) && it.status !== "held" && !approvals.includes(it.run));
  const [outage] = unavailable;
  if (me.value && !me.value.owner && me.value.herds.length === 0) return <NoAccess user={me.value.name} />;
  return (
    <>
      <Head title={outage ? "Pipeline health is unknown" : answer(active.length - troubled.size, active.length)} facts={<span>{day(now)}, {clock(now)} {zone.value}</span>} command={["runi", "today"]}>
        {!outage && <Glance all={active} troubled={troubled} />}
      </Head>
      {outage && <div class="block"><Trouble title={`Missing or outdated: ${unavailable.map((it) => it.name.toLowerCase()).join(", ")}`} problem={outage.problem} /></div>}
      {!outage && active.length === 0 && <None><a href={to(["new"])}>Create a pipeline from a file</a>, or follow the <a href={to(["manual", "getting-started", "tutorial"])}>tutorial</a>.</None>}
      {items > 0 && (
        <div class="block">
          <Section title={`${items} ${items === 1 ? "needs" : "need"} attention`}>
            <ol class="needs">
              {open.map((it) => <Needed key={it.run?.run ?? it.notice?.key} need={it} alert={it.notice ?? notices.find((one) => one.run === it.run?.run && one.kind === "rejected")} />)}
              {problems.map((it) => <DeploymentItem key={`${it.deployment.herd}/${it.deployment.name}/${it.state.word}`} {...it} />)}
              {dueHerds.map((name) => <DatasetsItem key={name} datasets={due.filter((it) => it.herd === name)} />)}
              {unreached.map((it) => <ReceiverItem key={it.receiver} {...it} />)}
            </ol>
          </Section>
        </div>
      )}
      <div class="sheet">
        <div>
          <Section title="Latest runs" aside={<span class="wide"><kbd>j</kbd> <kbd>k</kbd> move, <kbd>Enter</kbd> opens</span>}>
            {runs.length === 0 ? <None>{outage ? "No runs were loaded." : "No runs yet."}</None> : <RunTable runs={runs.slice(0, LATEST)} all={all} foot={<><span>{count(Math.min(LATEST, runs.length))} of {many(recent.length, "run")} since {moment(now - DAY, now)}</span><a href={to(["runs"])}>All runs</a></>} />}
          </Section>
        </div>
        <aside class="notes">
          <Section title="Running now">{working.length === 0 ? <None>No active runs.</None> : <Working runs={working} />}</Section>
          {workflows.length > 0 && (
            <Section title="Active workflows">
              <Table>{workflows.slice(0, 8).map((it) => <tr key={it.id}><td class="name"><a href={to(["workflows", it.id])}>{plain(it.name)}</a><InHerd of={it} /></td><td class="num quiet">{clock(Date.parse(it.started))}</td></tr>)}</Table>
            </Section>
          )}
          {datasets.length > 0 && <Section title="Datasets"><p><a href={to(["refresh"])}>{count(datasets.filter((it) => it.state === "current").length)} of {count(datasets.length)} current</a></p></Section>}
          <Section title="Next"><Next deployments={deployments} runs={runs} /></Section>
          {receivers.length > 0 && (
            <Section title="Alert receivers">
              {receivers.map(({ latest, waiting: queued }) => (
                <p key={latest.receiver}><Delivered delivery={latest} />{queued > 0 && ` ${many(queued, "alert")} waiting.`}</p>
              ))}
            </Section>
          )}
          {recent.length > 0 && (
            <Section title="Last 24 hours" aside={<>{many(recent.length, "run")}{failed > 0 && <>, <span class="is-wrong">{failed} failed</span></>}</>}>
              <Day runs={runs} now={now} />
            </Section>
          )}
        </aside>
      </div>
    </>
  );
}

function NoAccess({ user }: { user: string }) {
  return (
    <>
      <Head title="You have no access to a herd" />
      <None>Ask an administrator to give {plain(user)} a role in a <a href={to(["manual", "governance", "access-control"])}>policy</a>.</None>
    </>
  );
}

function answer(right: number, all: number): string {
  if (all === 0) return "No pipeline has run yet";
  if (right === 0) return "No pipeline is healthy";
  if (right === all) return all === 1 ? "The pipeline is healthy" : `All ${all} pipelines are healthy`;
  return `${right} of ${all} pipelines ${right === 1 ? "is" : "are"} healthy`;
}

/** Shows an icon for each pipeline, starting with those that need attention. */
function Glance({ all, troubled }: { all: readonly Pipeline[]; troubled: ReadonlyMap<Pipeline, State> }) {
  const SEEN = 60;
  const sorted = [...all].sort((a, b) => Number(troubled.has(b)) - Number(troubled.has(a)) || a.name.localeCompare(b.name));
  return (
    <div class="all">
      {sorted.slice(0, SEEN).map((it) => {
        const wrong = troubled.get(it);
        const says = `${plain(it.name)} in ${plain(it.herd)}: ${wrong ? wrong.word.toLowerCase() : "healthy"}`;
        return (
          <a key={`${it.herd}/${it.name}`} href={to(["pipelines", it.herd, it.name])} title={says} class={wrong ? `is-${wrong.tone}` : ""}>
            <Mark shape={wrong?.shape ?? "fine"} label={says} />
          </a>
        );
      })}
    </div>
  );
}

/** Says whether a receiver has an alert, and when it is tried again. */
function Delivered({ delivery: { receiver, state: outcome, error, at, next } }: { delivery: Schemas["AlertDelivery"] }) {
  const when = next ? `, next attempt ${moment(Date.parse(next))}` : at ? ` ${moment(Date.parse(at))}` : "";
  return <span class={error ? "is-wrong" : "quiet"} title={plain(error)}>{plain(receiver)}: {outcome}{when}. </span>;
}

function Needed({ need, alert }: { need: Need; alert: Notice | undefined }) {
  const { run, notice, pipeline } = need;
  const stopped = run && run.status !== "completed" ? `runs/${encodeURIComponent(run.run)}` : null;
  const detail = useAnswer<RunDetail>(stopped).data;
  const because = detail?.report;
  const choices = detail ? decisions(detail) : [];
  const problem = because?.problems[0];
  const name = run?.scenario ?? notice?.about ?? "";
  const link = run ? to(["runs", run.run]) : notice?.run ? to(["runs", notice.run]) : to(["schedule", notice?.herd ?? "", name]);
  return (
    <li>
      <StateMark state={need.state} />
      <div>
        <h3 title={plain(name)}><a href={link}>{plain(name)}</a><InHerd of={run ?? notice ?? { herd: "" }} /></h3>
        <p>{problem && <Message text={`${problem.code}: ${problem.message}. `} />}{run?.status === "pending" ? `The task ${plain(detail?.task?.summary ?? "waits")}` : run && pipeline ? reason(pipeline, run, detail) : <Message text={notice?.text ?? ""} />}</p>
        {notice?.kind === "drift" && <p class="code">{plain(notice.commands.join(" && "))}</p>}
      </div>
      {run && pipeline ? <Evidence pipeline={pipeline} run={run} need={need} because={because ?? null} /> : <span class="spark" />}
      <Deeds deeds={choices.length > 0 ? choices : deeds({ ...need, notice: alert ?? null })} look={look(need)} />
    </li>
  );
}

/** Returns the link to the evidence: unpublished rows, rejected rows or the error. */
function look({ run, notice, state: { shape } }: Need): Look | null {
  if (notice && shape === "rejected") return { name: "View rejected rows", link: to(["quarantine"], { run: notice.run }) };
  if (!run) return notice && !notice.run && shape === "late" && !notice.key.startsWith("late/consumer/") ? { name: "View deployment", link: to(["schedule", notice.herd, notice.about]) } : null;
  if (shape === "rejected") return { name: "View rejected rows", link: to(["quarantine"], { run: run.run }) };
  if (shape === "held") return { name: "View rows", link: to(["runs", run.run], { rows: "yes" }) };
  return { name: shape === "waiting" ? "View run" : "View error", link: to(["runs", run.run]) };
}

function reason(pipeline: Pipeline, run: Run, detail: RunDetail | null | undefined): string {
  const at = moment(Date.parse(run.started));
  if (run.status === "held") return `${rows(run.rows?.written ?? 0)} staged since ${at}, not yet published.`;
  if (run.status === "failed") return detail?.task ? `It failed at ${at}, and its task may have made some changes.` : detail ? `Nothing was published at ${at}.` : "";
  const before = usual(pipeline.runs, run);
  return `${rows(run.rows?.quarantined ?? 0)} of ${count(run.rows?.read)} rejected, ${before === null ? "in its first run" : `usually ${count(before)}`}.`;
}

/** The number of steps that can be distinguished in the available width. */
const STEPS = 14;

/** Shows the step at which a rule stopped a run. */
function Stopped({ run, because }: { run: Run; because: Report | null }) {
  const name = because?.rules.find((it) => it.action === "fail-run")?.node;
  const dag = useAnswer<Dag>(name ? `dags/${encodeURIComponent(run.dag)}` : null, true).data;
  const steps = dag ? graph(dag).rows : [];
  const step = steps.findIndex((it) => it.node.name === name);
  return step < 0 || steps.length > STEPS ? <span class="spark" /> : <Reached step={step} of={steps.length} />;
}

function Evidence({ pipeline, run, need, because }: { pipeline: Pipeline; run: Run; need: Need; because: Report | null }) {
  const upTo = pipeline.runs.slice(pipeline.runs.indexOf(run)).filter((it) => it.rows).slice(0, 14).reverse();
  if (run.status === "failed") return <Stopped run={run} because={because} />;
  if (upTo.length < 2 || run.status === "pending") return <span class="spark" />;
  const held = run.status === "held";
  return <Spark values={upTo.map((it) => (held ? it.rows?.read : it.rows?.quarantined) ?? 0)} last={need.state.tone === "wrong" ? "f-wrong" : "f-waits"} />;
}

function deeds({ run, notice, state: { shape } }: Need): Deed[] {
  if (notice && shape !== "held") return [{ does: "Acknowledge", path: `notices/${encodeURIComponent(notice.key)}/ack`, needs: "run.start", herd: notice.herd }];
  return run ? release(run) : [];
}

const DECISIONS: Readonly<Record<string, { does: string; ask: string }>> = {
  happened: { does: "It happened", ask: "Record that the task's effect happened? A retry will not repeat it." },
  again: { does: "Allow it again", ask: "Let a retry execute the task again?" },
  approve: { does: "Approve", ask: "Approve this run?" },
  reject: { does: "Reject", ask: "Reject the approval? The run will fail." },
};

/** Returns the decisions that the run's task is waiting for. */
export function decisions(run: RunDetail): Deed[] {
  return (run.task?.choices ?? []).map((choice) => ({
    does: choice, ...DECISIONS[choice], path: `runs/${encodeURIComponent(run.run)}/decide`, body: { choice }, needs: "run.release", herd: run.herd,
  }));
}

/** Returns the actions that are available in a run's current state. */
export function release(run: Run): Deed[] {
  const deed = (does: string, verb: string, needed: string, more: Partial<Deed> = {}): Deed => ({ does, path: `runs/${encodeURIComponent(run.run)}/${verb}`, needs: needed, herd: run.herd, ...more });
  if (run.status === "held") {
    const staged = rows(run.rows?.written ?? 0);
    return [
      deed("Publish", "publish", "run.release", { ask: `Publish ${staged}?` }),
      deed("Discard", "discard", "run.release", { ask: `Permanently discard ${staged}?` }),
    ];
  }
  if (run.status === "failed" || run.status === "cancelled") return [deed("Retry", "retry", "run.start", { then: started })];
  if (run.status === "completed" || run.status === "committing") return [];
  return [deed("Cancel", "cancel", "run.start", { ask: "Cancel this run? Nothing will be published." })];
}

/** Returns the URL of a started run, so that it opens immediately. */
export function started(answer: unknown): string | null {
  const run = typeof answer === "object" && answer !== null && "run" in answer ? answer.run : null;
  return typeof run === "string" ? to(["runs", run]) : null;
}

export function RunTable({ runs, all, foot, more }: { runs: readonly Run[]; all: readonly Pipeline[]; foot?: preact.ComponentChildren; more?: () => void }) {
  const of = new Map(all.flatMap((it) => it.runs.map((run) => [run.run, it.runs] as const)));
  return (
    <Table foot={foot} head={<tr><th>State</th><th>Pipeline</th><th class="wide">Run</th><th class="num">Started</th><th class="num wide">Duration</th><th class="num wide">Read</th><th class="num wide">Written</th><th class="num">Rejected</th><th class="num wide">Filtered</th><th class="extra"><span class="unseen">Share</span></th></tr>}>
      <Rows items={runs} columns={10} more={more} row={(run) => {
        const counted = run.status === "completed" || run.status === "held" ? run.rows : null;
        const wrong = rejectsMore(of.get(run.run) ?? [run], run);
        return (
          <tr key={run.run}>
            <td><StateMark state={state(run.status)} /></td>
            <td class="name" title={plain(run.scenario)}><a href={to(["runs", run.run])}>{plain(run.scenario)}</a><InHerd of={run} /></td>
            <td class="wide code quiet" title={run.run}>{brief(run.run)}</td>
            <td class="num"><time dateTime={run.started}>{moment(Date.parse(run.started))}</time></td>
            <td class="num wide">{run.millis === null ? "–" : duration(run.millis)}</td>
            <Figure value={counted?.read} wide />
            <Figure value={counted?.written} wide />
            <Figure value={counted?.quarantined} wrong={wrong} />
            <Figure value={counted?.filtered} wide />
            <td class="extra">{counted && <Strip rows={counted} />}</td>
          </tr>
        );
      }} />
    </Table>
  );
}

export function Figure({ value, wide, wrong }: { value: number | null | undefined; wide?: boolean; wrong?: boolean }) {
  return <td class={`num${wide ? " wide" : ""}${wrong ? " is-wrong" : value ? "" : " zero"}`}>{count(value)}</td>;
}

function Working({ runs }: { runs: readonly Run[] }) {
  return (
    <Table>
      {runs.slice(0, 8).map((it) => (
        <tr key={it.run}><td><Mark shape={state(it.status).shape} label={state(it.status).word} /></td><td class="name"><a href={to(["runs", it.run])}>{plain(it.scenario)}</a><InHerd of={it} /></td><td class="num quiet">{clock(Date.parse(it.started))}</td></tr>
      ))}
    </Table>
  );
}

/** Lists the upcoming runs with their typical durations. */
function Next({ deployments, runs: all }: { deployments: readonly Deployment[]; runs: readonly Run[] }) {
  const next = deployments
    .filter((it) => !it.paused)
    .flatMap((it) => (it.next[0] ? [{ it, at: Date.parse(it.next[0]) }] : []))
    .sort((a, b) => a.at - b.at)
    .slice(0, 6);
  if (next.length === 0) return <None>Nothing is scheduled{herd() ? " in this herd" : ""}.</None>;
  return (
    <Table>
      {next.map(({ it, at }) => {
        const takes = usualMillis(all, it);
        return <tr key={`${it.herd}/${it.name}`}><td>{moment(at)}</td><td class="name" title={plain(it.scenario)}><a href={to(["schedule", it.herd, it.name])}>{plain(it.name)}</a><InHerd of={it} /></td><td class="num quiet">{takes !== null && duration(takes)}</td></tr>;
      })}
    </Table>
  );
}

function Day({ runs, now }: { runs: readonly Run[]; now: number }) {
  const day = hours(runs, now);
  const most = Math.max(1, ...day.map((it) => it.all));
  const high = (value: number) => (62 * value) / most;
  const busiest = day.reduce((a, b) => (b.all > a.all ? b : a));
  return (
    <svg class="day" width="100%" height="92" role="img" aria-label={`Runs by hour: peak of ${busiest.all} at ${clock(busiest.from)}`}>
      {day.map(({ from, all, failed }, i) => (
        <g key={from}>
          {all > 0 && <rect class="f-data" x={`${(i * 100) / 24}%`} y={72 - high(all)} width="3.2%" height={high(all - failed)} />}
          {failed > 0 && <rect class="f-wrong" x={`${(i * 100) / 24}%`} y={72 - high(failed)} width="3.2%" height={high(failed)} />}
        </g>
      ))}
      <path class="l-data" d="M0 72.5H2000" />
      <text x="0" y="88">{clock(day[0]?.from ?? now)}</text>
      <text x="50%" y="88">{clock(day[12]?.from ?? now)}</text>
      <text class="on" x="100%" y="88" text-anchor="end">{clock(now)}</text>
    </svg>
  );
}
