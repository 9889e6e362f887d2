import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { address, settle } from "../address";
import { call, query } from "../api";
import { download } from "../download";
import { ended } from "../judge";
import type { RunDetail } from "../model";
import { refusal } from "../parts/deeds";
import { Section } from "../parts/frame";
import { None, Trouble, Waiting } from "../parts/say";
import { count, many, plain } from "../text";
import { follow, INITIAL, type Followed, type Page } from "./follow";
import { applicationUrl, asText, pattern, search, type Line } from "./lines";
import { Viewport } from "./viewport";
import "./output.css";

const TITLE = "Program output";
/** Selects all steps in the URL, where no selection means the failed step. */
const ALL = "*";

interface Props {
  readonly run: RunDetail;
  readonly failed: readonly string[];
}

/** Shows what a run's steps print. Without the permission nothing is requested, because denials are logged. */
export function Output({ run, failed }: Props) {
  const denied = refusal("Read program output", "run.output", run.herd);
  if (!denied) return <Permitted key={run.run} run={run} failed={failed} />;
  return run.status === "failed" || address.value.query.has("step") ? <Section title={TITLE}><None>{denied}</None></Section> : null;
}

function useOutput(run: RunDetail, previewed: string): Followed {
  const [output, setOutput] = useState(INITIAL);
  useEffect(() => {
    const stop = new AbortController();
    const path = `runs/${encodeURIComponent(run.run)}/output`;
    void follow(async (parameters) => (await call("GET", query(path, parameters))).json() as Promise<Page>, previewed, setOutput, stop.signal);
    return () => stop.abort();
    // A held run can print again when it is published.
  }, [run.status === "held"]);
  return output;
}

function Permitted({ run, failed }: Props) {
  const selected = address.value.query.get("step");
  const output = useOutput(run, selected === ALL ? "" : selected ?? failed[0] ?? "");
  const steps = useMemo(() => new Set(output.lines.map((it) => it.step)), [output.lines]);
  const step = selected ?? failed.find((it) => steps.has(it)) ?? ALL;
  const lines = useMemo(() => (step === ALL ? output.lines : output.lines.filter((it) => it.step === step)), [output.lines, step]);
  const notes = limitations(output, lines);
  if (run.status === "completed" && !selected && lines.length + notes.length === 0 && !output.problem) return null;
  const filter = (
    <select aria-label="Step" value={step} onChange={(event) => settle({ step: event.currentTarget.value })}>
      {[...new Set([ALL, ...steps, step])].map((it) => <option key={it} value={it}>{it === ALL ? "All steps" : plain(it)}</option>)}
    </select>
  );
  const application = output.loading || output.dropped > 0 ? undefined : applicationUrl(run.engine, output.lines);
  const save = () => download(`${run.run}${step === ALL ? "" : `-${step}`}.log`, asText(lines, notes));
  return (
    <Section title={TITLE} aside={(steps.size > 0 || selected) && filter}>
      {output.problem && <Trouble problem={output.problem} />}
      {application && <p class="output-application">Application: <a href={application} rel="noreferrer">{application}</a></p>}
      {notes.map((it) => <p key={it} class="output-note">{it}</p>)}
      {lines.length > 0 && <Viewer key={step} lines={lines} loading={output.loading} reveal={run.status === "failed" && run.parts.length === 0} onDownload={save} />}
      {lines.length === 0 && output.loading && !output.problem && <Waiting />}
      {lines.length === 0 && !output.loading && <None>No output {ended(run.status) ? "is stored" : "yet"}{step !== ALL && " for this step"}.</None>}
    </Section>
  );
}

/** Explains why a search or download does not cover all lines that were printed. */
function limitations({ unreachable, dropped }: Followed, lines: readonly Line[]): string[] {
  const omitted = lines.reduce((sum, it) => sum + it.omitted, 0);
  return [
    unreachable.length > 0 && `The output may be incomplete: it cannot be read from ${unreachable.map(plain).join(", ")}.`,
    omitted > 0 && `The output exceeds the server's size limit: ${many(omitted, "line")} omitted.`,
    dropped > 0 && `The output exceeds the console's size limit: ${many(dropped, "line")} omitted at the start. Use 'runi runs logs'.`,
  ].filter((it) => it !== false);
}

/** The search text may be personal data, so it stays out of the URL. */
function Viewer({ lines, loading, reveal, onDownload }: { lines: readonly Line[]; loading: boolean; reveal: boolean; onDownload: () => void }) {
  const root = useRef<HTMLDivElement>(null);
  const [text, setText] = useState("");
  const [position, setPosition] = useState(0);
  const [following, setFollowing] = useState(true);
  const wanted = useMemo(() => pattern(text), [text]);
  const matches = useMemo(() => search(lines, wanted), [lines, wanted]);
  const index = Math.min(position, matches.length - 1);
  useEffect(() => {
    if (reveal) root.current?.scrollIntoView({ block: "nearest" });
  }, []);
  const move = (by: number) => {
    setFollowing(false);
    setPosition(matches.length === 0 ? 0 : (index + by + matches.length) % matches.length);
  };
  const find = (value: string) => {
    setText(value);
    setPosition(0);
    setFollowing(false);
  };
  const found = matches.length === 0 ? "No matches" : `Match ${count(index + 1)} of ${count(matches.length)}`;
  return (
    <div ref={root} class="output-viewer">
      <div class="output-tools">
        <input
          type="search" aria-label="Search the output" placeholder="Search the output" value={text}
          onInput={(event) => find(event.currentTarget.value)} onKeyDown={(event) => event.key === "Enter" && move(event.shiftKey ? -1 : 1)}
        />
        {wanted && <button type="button" aria-label="Previous match" onClick={() => move(-1)}>↑</button>}
        {wanted && <button type="button" aria-label="Next match" onClick={() => move(1)}>↓</button>}
        <span role="status">{wanted && !loading && found}</span>
        <span class="output-count quiet">{loading ? "Loading all lines…" : many(lines.length, "line")}</span>
        <label><input type="checkbox" checked={following} onChange={() => setFollowing(!following)} />Follow</label>
        {!loading && <button type="button" class="link output-download" onClick={onDownload}>Download</button>}
      </div>
      <Viewport lines={lines} loading={loading} wanted={wanted} current={matches[index]} following={following} onFollow={setFollowing} />
    </div>
  );
}
