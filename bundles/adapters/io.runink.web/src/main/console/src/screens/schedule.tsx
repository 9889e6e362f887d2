import { address, here, to } from "../address";
import { useAnswer } from "../api";
import { ours, useDeployments } from "../herd";
import type { Deployment, Moment, Schemas } from "../model";
import { Deeds, type Deed } from "../parts/deeds";
import { Head, Section } from "../parts/frame";
import { InHerd } from "../parts/herd";
import { later } from "../parts/later";
import { Mark } from "../parts/marks";
import { None, Read } from "../parts/say";
import { Table } from "../parts/table";
import { RunButton } from "../runs/button";
import { brief, capital, count, file, many, plain } from "../text";
import { clock, moment, offer, zone } from "../time";
import { failures, Fill } from "./backfill";
import { Targets } from "./targets";
import { Workflows } from "./workflows";
import "../runs/summary.css";

const Calendar = later(async () => (await import("../runs/calendar")).Calendar);
const Consumers = later(async () => (await import("./consumers")).Consumers);
const LastRun = later(async () => (await import("./consumers")).LastRun);
const NextFile = later(async () => (await import("../author/inbox")).NextFile);

/** Describes the triggers of a deployment. */
export function triggers(it: Deployment): string {
  return plain([
    ...(it.schedule ? [it.schedule.startsWith("continuously ") ? it.schedule : `${it.schedule} ${it.zone}`] : []),
    ...it.datasets.map(({ uri }) => `when ${file(uri)} is published`),
    ...it.files.map(({ uri }) => `when ${file(uri)} arrives`),
    ...(it.hook ? [`when ${it.hook} is fired`] : []),
    ...(it.stale ? [`before its data is ${it.stale.replace("PT", "").toLowerCase()} old`] : []),
  ].join(", "));
}

/** Formats the deadline of a deployment. A time of day is in the schedule's time zone. */
function due({ by, zone: own }: Deployment): string {
  return by ? plain(by.includes(":") && own !== zone.value ? `${by} ${own}` : by) : "–";
}

/** Lists deployments and their next scheduled times. */
export function Schedule() {
  const deployments = useDeployments();
  return (
    <Read answer={deployments}>
      {({ deployments: all }) => {
        const next = all.filter((it) => !it.paused).flatMap((it) => (it.next[0] ? [Date.parse(it.next[0])] : [])).sort((a, b) => a - b)[0];
        return (
          <>
            <Head title={all.length === 0 ? "No deployments yet" : many(all.length, "deployment")} facts={<span>{next === undefined ? `times in ${zone.value}` : `next run at ${moment(next)} ${zone.value}`}</span>} command={["runi", "deployments", "list"]} />
            <div class="sheet">
              <div>
                <Section title="Deployments">
                  {all.length === 0 ? <None><span class="code">runi deploy --dag DAG.jar --name NAME --every day --at 06:00</span> runs a pipeline on a schedule.</None> : (
                    <Table head={<tr><th>Name</th><th class="wide">Pipeline</th><th>Triggers</th><th class="num">Next</th><th class="num wide">Deadline</th></tr>}>
                      {all.map((it) => (
                        <tr key={`${it.herd}/${it.name}`}>
                          <td><a href={to(["schedule", it.herd, it.name])}>{plain(it.name)}</a><InHerd of={it} /></td>
                          <td class="wide"><span class="each short" title={plain(it.scenario)}>{plain(it.scenario)}</span></td>
                          <td class="cause">{triggers(it)}{it.failures.count > 0 && <div class="is-wrong">{many(it.failures.count, "failed partition")}</div>}{it.stalled && <div class="is-waits">{capital(plain(it.stalled))}</div>}</td>
                          <td class="num">{it.paused ? <span class="is-waits">paused</span> : it.stalled ? <span class="is-waits">stalled</span> : it.next[0] ? moment(Date.parse(it.next[0])) : "–"}</td>
                          <td class="num wide">{due(it)}</td>
                        </tr>
                      ))}
                    </Table>
                  )}
                </Section>
                <Workflows />
                <Backfills />
                <Applies />
              </div>
              <aside class="notes"><Section title="Next 24 hours"><Coming all={all} /></Section></aside>
            </div>
          </>
        );
      }}
    </Read>
  );
}

function Coming({ all }: { all: readonly Deployment[] }) {
  const DAY = 86_400_000;
  const coming = all
    .filter((it) => !it.paused)
    .flatMap((it) => it.next.map((at) => ({ it, at: Date.parse(at) })))
    .filter(({ at }) => at - Date.now() < DAY)
    .sort((a, b) => a.at - b.at);
  if (coming.length === 0) return <None>No runs are scheduled.</None>;
  return <Table>{coming.slice(0, 16).map(({ it, at }) => <tr key={`${it.herd}/${it.name}/${at}`}><td>{clock(at)}</td><td class="name"><a href={to(["schedule", it.herd, it.name])}>{plain(it.name)}</a><InHerd of={it} /></td></tr>)}</Table>;
}

function Backfills({ of }: { of?: Deployment }) {
  const answer = useAnswer<Schemas["BackfillList"]>("backfills");
  const all = (answer.data?.backfills ?? []).filter((it) => (of ? it.deployment === of.name && it.herd === of.herd : ours(it)));
  return (
    <Section title="Backfills" aside={of && of.partition !== "none" && <a href={here({ fill: "yes" })}>New backfill</a>}>
      {of?.partition === "none" ? <None>This deployment is not partitioned, so it has no backfills.</None> : all.length === 0 ? <None>None. <span class="code">runi backfill {of ? plain(of.name) : "NAME"} --from PARTITION</span> runs past partitions.</None> : (
        <Table head={<tr><th>Deployment</th><th>Partitions</th><th class="num">Done</th><th class="num">Left</th><th class="num">Failed</th><th><span class="unseen">Actions</span></th></tr>}>
          {all.map((it) => ({ it, failed: failures(it) })).map(({ it, failed }) => (
            <tr key={it.id}>
              <td title={it.id}>{plain(it.deployment)}{!of && <InHerd of={it} />}</td><td class="cause">{it.first} to {it.last}{it.obstacle && <span class="is-waits">, {plain(it.obstacle)}</span>}</td>
              <td class="num">{count(it.done)} of {count(it.partitions)}</td><td class="num">{count(it.left)}</td><td class={`num ${failed > 0 ? "is-wrong" : "zero"}`}>{failed > 0 ? <a class="is-wrong" href={to(["schedule", it.herd, it.deployment], { partition: Object.values(it.failed).at(-1) })}>{count(failed)}</a> : 0}</td>
              <td>{it.left > 0 && <Deeds deeds={[{ does: it.stopped ? "Resume" : "Stop", path: `backfills/${encodeURIComponent(it.id)}/${it.stopped ? "resume" : "stop"}`, needs: "run.start", herd: it.herd }]} />}</td>
            </tr>
          ))}
        </Table>
      )}
    </Section>
  );
}

/** Lists the latest applies of all projects, or of the project of one deployment. */
function Applies({ of }: { of?: Deployment }) {
  const projects = useAnswer<Schemas["DeploymentList"]>("deployments").data?.projects ?? [];
  const all = projects
    .filter((it) => (of ? it.name === of.project && it.herd === of.herd : ours(it)))
    .flatMap((project) => project.applies.map((it) => ({ project, it })))
    .sort((a, b) => Date.parse(b.it.at) - Date.parse(a.it.at));
  if (all.length === 0) return null;
  return (
    <Section title="Latest applies">
      <Table head={<tr><th>Project</th><th>Change</th><th>Time</th><th>Commit</th><th class="num wide">Created</th><th class="num wide">Changed</th><th class="num wide">Removed</th></tr>}>
        {all.slice(0, 10).map(({ project, it }) => (
          <tr key={`${project.herd}/${project.name}/${it.number}`}>
            <td title={`herd ${plain(project.herd)}`}>{plain(project.name)}{!of && project.name !== project.herd && <InHerd of={project} />}</td><td>{it.back ? "Rollback" : "Apply"} {it.number}</td><td>{moment(Date.parse(it.at))}</td>
            <td class="code" title={plain(it.commit)}>{plain(it.commit.replace(/^([0-9a-f]{12})[0-9a-f]+/, "$1")) || "–"}</td>
            <td class="num wide">{count(it.created)}</td><td class="num wide">{count(it.changed)}</td><td class="num wide">{count(it.removed)}</td>
          </tr>
        ))}
      </Table>
    </Section>
  );
}

/** Shows one deployment: what it waits for, and the outcomes of its recent scheduled times. */
export function DeploymentPage({ path: [, herd = "", name = ""] }: { path: readonly string[] }) {
  const answer = useAnswer<Deployment>(`deployments/${encodeURIComponent(name)}?herd=${encodeURIComponent(herd)}`);
  return <Read answer={answer}>{(it) => <One it={it} />}</Read>;
}

function One({ it }: { it: Deployment }) {
  offer(it.zone);
  const continuous = it.schedule.startsWith("continuously ");
  const path = `deployments/${encodeURIComponent(it.name)}`;
  const filling = it.partition !== "none" && address.value.query.get("fill") !== null;
  const deed = { needs: "run.start", herd: it.herd, body: { herd: it.herd } };
  const deeds: Deed[] = [
    { ...deed, does: it.paused ? "Resume" : "Pause", path: `${path}/${it.paused ? "resume" : "pause"}` },
  ];
  return (
    <>
      <Head title={it.name} herd={it.herd} which="deployment" facts={<><span class={it.paused || it.stalled ? "is-waits" : ""}>{it.paused ? "Paused" : it.stalled ? "Stalled" : it.next[0] ? `Next ${moment(Date.parse(it.next[0]))} ${zone.value}` : continuous ? "Continuous" : "Waiting for a trigger"}</span><a href={to(["pipelines", it.herd, it.scenario])}>{plain(it.scenario)}</a><a href={to(["runs"], { herd: it.herd, deployment: it.name })}>Runs</a></>}>
        <div class="do deployment-actions">
          <RunButton target={it} label={it.paused || filling ? "Run now" : undefined} />
          <Deeds deeds={deeds} copy={["runi", "why", it.name]} />
        </div>
      </Head>
      {!it.server && <section class="say waits block"><h2 class="state waits"><Mark shape="waiting" />No server is running, so triggers will not start runs</h2></section>}
      {it.stalled && <section class="say waits block"><h2 class="state waits"><Mark shape="waiting" />{capital(plain(it.stalled))}</h2></section>}
      {continuous && <LastRun of={it} />}
      {it.waiting && (
        <section class="say waits block">
          <h2 class="state waits"><Mark shape="waiting" />The run scheduled for {moment(Date.parse(it.waiting))} is waiting</h2>
          {it.open.map((run) => <p key={run}>The earlier run <a href={to(["runs", run])}>{brief(run)}</a> has not finished. It is still running, or is held until it is published or discarded.</p>)}
        </section>
      )}
      <div class="sheet">
        <div>
          {it.partition !== "none" && <Calendar key={it.partition} of={it} unit={it.partition} />}
          <Consumers of={it} />
          <Section title="Schedule history">
            {it.latest.length === 0 ? <None>This deployment has not been triggered yet.</None> : (
              <Table>{it.latest.map((of) => <Became key={of.first + of.detail} of={of} />)}</Table>
            )}
          </Section>
          {filling && <Fill of={it} />}
          <NextFile of={it} />
          <Targets of={it} />
          <Workflows of={it} />
          <Backfills of={it} />
          {it.project && <Applies of={it} />}
        </div>
        <aside class="notes">
          <Section title="Triggers"><dl class="pairs"><dt>When</dt><dd>{triggers(it)}</dd>{it.files.map(({ uri }) => <><dt>Watches</dt><dd class="code">{plain(uri)}</dd></>)}<dt>Deadline</dt><dd>{due(it)}</dd><dt>Partition</dt><dd>{it.partition}</dd>{it.engine && <><dt>Engine</dt><dd><a href={to(["cluster", "engines", it.engine])}>{plain(it.engine)}</a></dd></>}{it.project && <><dt>Project</dt><dd>{plain(it.project)}</dd></>}<dt>DAG</dt><dd class="code" title={it.dag}>{brief(it.dag)}</dd></dl></Section>
          {Object.keys(it.parameters).length > 0 && <Section title="Parameters"><dl class="pairs">{Object.entries(it.parameters).map(([name, value]) => <><dt>{plain(name)}</dt><dd class="code">{plain(value)}</dd></>)}</dl></Section>}
          <Section title="Next">{it.next.length === 0 ? <None>{it.stalled ? "None while it is stalled." : it.paused ? "None while it is paused." : continuous ? "After each run ends." : "On the next trigger event."}</None> : <Table>{it.next.map((at) => <tr key={at}><td>{moment(Date.parse(at))}</td></tr>)}</Table>}</Section>
        </aside>
      </div>
    </>
  );
}

function Became({ of }: { of: Moment }) {
  const run = of.reason === "started" ? of.detail : null;
  return (
    <tr>
      <td>{moment(Date.parse(of.last))}</td>
      <td class="cause">{plain([of.reason, of.cause, run ? "" : of.detail].filter((it) => it !== "").join(", "))}</td>
      <td class="num">{run && <a href={to(["runs", run])}>run <span class="code">{brief(run)}</span></a>}</td>
    </tr>
  );
}
