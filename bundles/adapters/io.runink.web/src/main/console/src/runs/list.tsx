import { useState } from "preact/hooks";
import { address, here, settle, to } from "../address";
import { query, useAnswer } from "../api";
import { useDeployments, usePipelines } from "../herd";
import { state } from "../judge";
import type { Run, Schemas } from "../model";
import { Head } from "../parts/frame";
import { InHerd, inHerd } from "../parts/herd";
import { StateMark } from "../parts/marks";
import { None, Read } from "../parts/say";
import { Table } from "../parts/table";
import { Figure } from "../screens/today";
import { brief, capital, count, duration, many, plain } from "../text";
import { moment, zone } from "../time";
import { BulkBar, type BulkAction } from "./bulk";
import { laterAttempt, toggled } from "./selection";
import "./runs.css";

const PAGE = 50;
const FILTERS = ["status", "pipeline", "deployment", "trigger", "partition", "user", "since"];
const STATUSES: readonly Run["status"][] = ["pending", "running", "held", "committing", "discarding", "completed", "failed", "cancelled"];
const TRIGGERS: readonly Run["trigger"][] = ["manual", "schedule", "dataset", "file", "hook", "stale", "continuous", "backfill", "retry", "replay", "unknown"];

/** Lists runs. The server filters and pages them, and the URL holds the filters. */
export function RunList() {
  const settings = address.value.query;
  const filters = [...settings].filter(([key, value]) => value && (key === "herd" || FILTERS.includes(key)));
  const path = query("runs", { ...Object.fromEntries(filters), "hide-internal": "true", limit: PAGE, after: settings.get("after") });
  const list = useAnswer<Schemas["RunList"]>(path);
  const pipelines = usePipelines().data?.pipelines ?? [];
  const deployments = useDeployments().data?.deployments ?? [];
  return (
    <>
      <Head
        title="Runs" command={["runi", "runs", "list", ...filters.flatMap(([key, value]) => [`--${key}`, value])]}
        facts={<span>Times in {zone.value}.{!settings.get("since") && " Set “Since” to search beyond the last 1,000 finished runs."}</span>}
      />
      <form class="fields block run-filters" role="search" aria-label="Runs" onSubmit={(it) => it.preventDefault()}>
        <Filter name="status" options={STATUSES} />
        <Filter name="pipeline" options={pipelines.map((it) => it.name)} />
        <Filter name="deployment" options={deployments.map((it) => it.name)} />
        <Filter name="trigger" options={TRIGGERS} />
        <Filter name="partition" />
        <Filter name="user" />
        <Filter name="since" />
        {FILTERS.some((it) => settings.has(it)) && <a class="button plain" href={to(["runs"])}>Reset filters</a>}
      </form>
      <div class="block">
        <Read answer={list}>{(it) => <RunPage key={path} list={it} />}</Read>
      </div>
    </>
  );
}

function Filter({ name, options }: { name: string; options?: readonly string[] }) {
  const value = address.value.query.get(name) ?? "";
  const change = (it: { currentTarget: { value: string } }) => settle({ [name]: it.currentTarget.value, after: null });
  return (
    <label>
      {capital(name)}
      {options
        ? <select value={value} onChange={change}>{[...new Set(["", ...options, value])].map((it) => <option key={it} value={it}>{plain(it) || "any"}</option>)}</select>
        : <input {...(name === "since" ? { type: "date" } : { type: "search" })} placeholder="any" value={value} onInput={change} />}
    </label>
  );
}

function actions(newestFirst: readonly Run[]): BulkAction[] {
  const retriable = newestFirst.filter((it) => it.status === "failed" || it.status === "cancelled").reverse();
  // Waiting runs are cancelled first, so that none takes the place of a cancelled one.
  const active = ["pending", "running"].flatMap((status) => newestFirst.filter((it) => it.status === status));
  const request = (it: Run, verb: string) => ({
    name: `${plain(it.scenario)}${inHerd(it.herd)}, run ${brief(it.run)}`, herd: it.herd, keys: [it.run], path: `runs/${encodeURIComponent(it.run)}/${verb}`,
  });
  return [
    {
      label: `Retry ${many(retriable.length, "run")}`,
      question: `Retry ${many(retriable.length, "run")} with the original DAG and parameters? For a run of a workflow, its workflow is retried.`,
      outcome: "retries started",
      requests: retriable.map((it) => ({ ...request(it, "retry"), body: { once: true }, skipped: laterAttempt(it, retriable) && "skipped, because a later attempt is also selected" })),
    },
    {
      label: `Cancel ${many(active.length, "run")}`,
      question: `Cancel ${many(active.length, "run")}? A cancelled run publishes no outputs.`,
      outcome: "runs cancelled",
      requests: active.map((it) => request(it, "cancel")),
    },
  ];
}

function RunPage({ list: { runs, total, next } }: { list: Schemas["RunList"] }) {
  const [ids, setIds] = useState<ReadonlySet<string>>(new Set());
  const select = (keys: readonly string[], on: boolean) => setIds((old) => toggled(old, keys, on));
  const selected = runs.filter((it) => ids.has(it.run));
  const all = selected.length === runs.length;
  const head = (
    <tr>
      <th><input type="checkbox" aria-label="Select all on this page" checked={all} onChange={() => select(runs.map((it) => it.run), !all)} /><span class="unseen">Selected</span></th>
      <th>Status</th><th>Pipeline</th>
      {["Deployment", "Partition", "Trigger", "User"].map((it) => <th key={it} class="wide">{it}</th>)}
      {["Started", "Duration", "Read", "Rejected"].map((it) => <th key={it} class="num wide">{it}</th>)}
    </tr>
  );
  return (
    <>
      {runs.length === 0 ? <None>No runs that you can see match these filters.</None> : (
        <Table kind="run-list" head={head}>
          {runs.map((it) => <RunRow key={it.run} run={it} selected={ids.has(it.run)} toggle={() => select([it.run], !ids.has(it.run))} />)}
        </Table>
      )}
      <p class="more">
        <span>{count(runs.length)} of {many(total, "run")}</span>
        <span class="do">
          {address.value.query.has("after") && <a class="button" href={here({ after: null })}>Newest</a>}
          {next && <a class="button" href={here({ after: next })}>Older</a>}
        </span>
      </p>
      <BulkBar selected={selected.map((it) => it.run)} actions={actions(selected)} deselect={(keys) => select(keys, false)} />
    </>
  );
}

function RunRow({ run, selected, toggle }: { run: Run; selected: boolean; toggle: () => void }) {
  const started = moment(Date.parse(run.started));
  return (
    <tr>
      <td><input type="checkbox" aria-label={`Select run ${run.run}`} checked={selected} onChange={toggle} /></td>
      <td><StateMark state={state(run.status)} /></td>
      <td>
        <a href={to(["runs", run.run])}>{plain(run.scenario)} <span class="code quiet">{brief(run.run)}</span></a><InHerd of={run} />
        <div class="run-summary quiet">{plain([started, run.trigger, run.partition, run.user].filter(Boolean).join(" · "))}</div>
      </td>
      {(["deployment", "partition", "trigger", "user"] as const).map((key) => {
        const value = run[key];
        return <td key={key} class="wide quiet">{value ? <a class="second" title={`Filter by this ${key}`} href={here({ [key]: value, after: null })}>{plain(value)}</a> : "–"}</td>;
      })}
      <td class="num wide"><time dateTime={run.started}>{started}</time></td>
      <td class="num wide">{run.millis === null ? "–" : duration(run.millis)}</td>
      <Figure value={run.rows?.read} wide />
      <Figure value={run.rows?.quarantined} wide />
    </tr>
  );
}
