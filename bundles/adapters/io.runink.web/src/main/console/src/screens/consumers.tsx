import { to } from "../address";
import { query, useAnswer, usePolling } from "../api";
import type { Deployment, RunDetail, Schemas } from "../model";
import { Copy } from "../parts/deeds";
import { Section } from "../parts/frame";
import { Mark } from "../parts/marks";
import { Message, Trouble } from "../parts/say";
import { brief, bytes, duration, plain } from "../text";
import { clock, moment } from "../time";
import "./consumers.css";

type Consumer = Schemas["ConsumerSummary"];

/** Shows why the last run of a continuous deployment failed or is held, also while the next one tries again. */
export function LastRun({ of }: { of: Deployment }) {
  const { data, problem } = useAnswer<Schemas["RunList"]>(query("runs", { herd: of.herd, deployment: of.name, trigger: "continuous", limit: 5 }));
  const last = data?.runs.find((it) => ["completed", "failed", "held"].includes(it.status));
  const run = last?.status === "completed" ? undefined : last;
  const cause = useAnswer<RunDetail>(run ? `runs/${encodeURIComponent(run.run)}` : null).data?.report?.problems[0];
  if (!run) return problem ? <Trouble problem={problem} /> : null;
  const held = run.status === "held";
  const tone = held ? "waits" : "wrong";
  return (
    <section class={`say ${tone} block`}>
      <h2 class={`state ${tone}`}><Mark shape={held ? "held" : "failed"} />{held ? "No run starts until the held run is published or discarded" : "The last run failed"}</h2>
      {cause && <p><Message text={`${cause.code}: ${cause.message}${cause.remedy && `; ${cause.remedy}`}`} /></p>}
      <p><a href={to(["runs", run.run])}>Run {brief(run.run)}</a> started at {moment(Date.parse(run.started))}.</p>
    </section>
  );
}

/** Shows how far a deployment is behind its change logs, and how much of them the databases retain. */
export function Consumers({ of }: { of: Deployment }) {
  const path = query("consumers", { herd: of.herd, deployment: of.name });
  const { data, problem } = useAnswer<Schemas["ConsumerList"]>(path);
  // The lag of a paused deployment grows without any event.
  usePolling(path, (data?.consumers.length ?? 0) > 0);
  if (problem) return <Trouble problem={problem} />;
  return <>{data?.consumers.map((it) => (
    <Section key={it.name} title="Change log" aside={<span class="code">{plain(it.database)}</span>}>
      {it.state === "paused" && <p class="is-waits">The log is not read during the pause, so it can fill the database’s disk, or expire.</p>}
      <div class="log-charts">
        <Chart title="Lag" of={it} figure="lagSeconds" write={(seconds) => duration(1000 * seconds)} />
        <Chart title="Retained log" of={it} figure="retainedBytes" write={bytes} />
      </div>
      <div class="do">
        <Copy words={["runi", "consumers", "check", it.name, "--herd", it.herd]} />
        <span class="quiet"><span class="code">{plain(it.name)}</span>{it.measured && `, measured ${moment(Date.parse(it.measured))}`}</span>
      </div>
    </Section>
  ))}</>;
}

/** Draws one figure over time, from zero to its peak. */
function Chart({ title, of, figure, write }: { title: string; of: Consumer; figure: "lagSeconds" | "retainedBytes"; write: (value: number) => string }) {
  const points = of.samples.flatMap(({ at, [figure]: value }) => (value === null ? [] : [{ at: Date.parse(at), value }]));
  const current = of[figure];
  // The current figure is newer than the last sample, even if the browser's clock is behind.
  if (current !== null) points.push({ at: Math.max(Date.now(), points.at(-1)?.at ?? 0), value: current });
  const from = points[0]?.at ?? 0;
  const until = points.at(-1)?.at ?? 0;
  const peak = Math.max(0, ...points.map((it) => it.value));
  return (
    <figure>
      <figcaption>{title} <strong>{current === null ? "unknown" : write(current)}</strong></figcaption>
      {until > from && <>
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" role="img" aria-label={`${title} since ${clock(from)}: at most ${write(peak)}`}>
          <polyline class="l-ink" stroke-width="1.5" vector-effect="non-scaling-stroke" points={points.map((it) => `${(100 * (it.at - from)) / (until - from)},${98 - (96 * it.value) / (peak || 1)}`).join(" ")} />
        </svg>
        <p class="quiet"><span>{clock(from)}</span><span>peak {write(peak)}</span><span>{clock(until)}</span></p>
      </>}
    </figure>
  );
}
