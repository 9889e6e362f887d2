import { useEffect, useState } from "preact/hooks";
import { address, settle, to } from "../address";
import { call, problem, query, refresh, useAnswer, type Problem } from "../api";
import { useDatasetStates } from "../herd";
import { useDeployments, useRunsOf } from "../herd";
import { ended, state } from "../judge";
import { forget, mended } from "../mended";
import type { Dag, Queue, Rejected, Rows as Counted, Run, RunDetail, Verdict } from "../model";
import { size } from "../numbers";
import { Copy, refusal } from "../parts/deeds";
import { Mark } from "../parts/marks";
import { Trouble } from "../parts/say";
import { broken, corrections, example, options, refusing, verdict, wanted, type Wanted } from "../repair";
import { brief, count, plain, rows } from "../text";
import { declared } from "./steps";

/** A dry run and its request. Changing the request requires another dry run. */
export interface Tried {
  readonly asked: string;
  /** Whether it covered all open rows. */
  readonly all: boolean;
  readonly verdict: Verdict;
}

interface Props {
  readonly run: Run;
  readonly open: number;
  readonly known: readonly Rejected[];
  /** The display names of sources and outputs, by node. */
  readonly named: ReadonlyMap<string, string>;
  readonly tried: Tried | null;
  readonly setTried: (tried: Tried | null) => void;
}

/** The maximum number of rows in one response. */
const MOST = 10_000;

/** Builds the request body. Corrected rows are identified by their source positions, which are fetched from the server. */
async function body(path: string, { rows: chosen, rule, set, dag, edits }: Wanted): Promise<object> {
  const corrected = Object.keys(edits).length > 0
    ? corrections(((await (await call("GET", query(path, { rows: chosen, open: "true", limit: MOST }))).json()) as Queue).rows, edits)
    : "";
  return { ...(chosen && { rows: chosen }), ...(rule && { rule }), ...(set.length > 0 && { set }), ...(dag && { dag }), ...(corrected && { corrections: corrected }) };
}

/** Says which datasets still lack the replayed rows. */
function RefreshOffer({ herd }: { herd: string }) {
  const outdated = useDatasetStates().data?.datasets.filter((it) => it.herd === herd && it.state === "outdated" && !it.running).length;
  return outdated ? <p>{outdated === 1 ? "1 dataset is" : `${outdated} datasets are`} now outdated. <a href={to(["refresh"], { herd })}>Refresh…</a></p> : null;
}

/** Tests, replays or discards the selected rows, or all open rows if none is selected. */
export function Repair({ run, open, known, named, tried, setTried }: Props) {
  const [working, setWorking] = useState<"" | "fix" | "replay" | "discard">("");
  const [asked, setAsked] = useState<"" | "replay" | "discard">("");
  const [reason, setReason] = useState("");
  const [trouble, setTrouble] = useState<Problem | null>(null);
  const settings = address.value.query;
  const want = wanted(settings, mended(run.run));
  const ignored = want.rows === "" && known.some((it) => it.state === "open" && it.row in mended(run.run));
  const said = JSON.stringify(want);
  const fresh = tried?.asked === said ? tried.verdict : null;
  const path = `quarantine/${encodeURIComponent(run.run)}`;
  const many = want.rows ? size(want.rows) : open;
  const passes = fresh !== null && fresh.status === "completed" && fresh.pass > 0;
  useEffect(() => {
    if (tried && tried.asked !== said) setTried(null);
    setTrouble(null);
  }, [said]);
  const act = async (verb: "fix" | "replay" | "discard") => {
    if (working) return;
    setWorking(verb);
    setTrouble(null);
    try {
      const sent = verb === "discard" ? { ...(want.rows && { rows: want.rows }), ...(want.rule && { rule: want.rule }), reason } : await body(path, want);
      const answer = (await (await call("POST", `${path}/${verb}`, sent)).json()) as unknown;
      if (verb === "fix") setTried({ asked: said, all: want.rows === "", verdict: answer as Verdict });
      if (verb === "replay") settle({ sent: (answer as { run: string }).run, done: null });
      if (verb === "discard") settle({ rows: null });
      refresh();
    } catch (error) {
      setTrouble(problem(error));
    }
    setWorking("");
    setAsked("");
  };
  // A concurrent replay would be rejected, because the first one changes the resolved rows.
  const waits = settings.get("sent") !== null;
  if (open === 0 && !waits && !settings.get("done")) return null;
  const which = rows(many);
  const sources = [...new Set(known.map((it) => named.get(it.source) ?? plain(it.source)))].join(", ");
  const no = { fix: refusal("Test", "run.start", run.herd), replay: refusal("Replay", "run.start", run.herd), discard: refusal("Discard", "run.release", run.herd) };
  const press = (verb: "fix" | "replay" | "discard") => {
    if (no[verb] || working) return;
    // A replay that passed its dry run needs no confirmation.
    if (verb === "fix" || (verb === "replay" && passes)) void act(verb);
    else setAsked(verb);
  };
  const button = (verb: "fix" | "replay" | "discard", does: string, main: boolean) => (
    <button type={verb === "fix" ? "submit" : "button"} class={main ? "main" : ""} aria-disabled={no[verb] ? "true" : undefined} title={no[verb] ?? undefined} aria-busy={working === verb} onClick={verb === "fix" ? undefined : () => press(verb)}>
      {working === verb ? "Working…" : does}
    </button>
  );
  return (
    <form class="act" onSubmit={(it) => {
      it.preventDefault();
      press("fix");
    }}>
      {trouble && <Trouble problem={trouble} />}
      {fresh?.problems.map((it) => <Trouble key={it.message} problem={{ status: 0, detail: it.message, code: it.code, ...(it.remedy ? { remedy: it.remedy } : {}) }} />)}
      {open > 0 && asked === "" && !waits && (
        <>
          <Correct want={want} known={known} />
          <Version run={run} />
          <div class="do">
            {button("fix", `Test ${which}`, !passes)}
            {button("replay", `Replay ${which}`, passes)}
            {button("discard", "Discard…", false)}
            <Copy words={["runi", "quarantine", "fix", run.run, ...options(want), ...(Object.keys(want.edits).length > 0 ? ["--file", "-"] : [])]} {...(Object.keys(want.edits).length > 0 ? { input: corrections(known.filter((it) => it.row in want.edits), want.edits) } : {})} />
          </div>
        </>
      )}
      {asked === "discard" && <div class="fields"><label>Reason for discarding<input ref={focus} class="long" value={reason} maxLength={500} onInput={(it) => setReason(it.currentTarget.value)} /></label></div>}
      {asked !== "" && (
        <div class="do" role="group" aria-label={asked === "replay" ? "Replay" : "Discard"}>
          {asked === "replay" && <span class="ask">{fresh ? `All ${which} would be rejected again.` : "This replay has not been tested."}</span>}
          <button type="button" {...(asked === "replay" ? { ref: focus } : {})} aria-busy={working !== ""} aria-disabled={asked === "discard" && reason.trim() === "" ? "true" : undefined} onClick={() => (asked === "replay" || reason.trim() !== "") && void act(asked)}>{working ? "Working…" : `${asked === "replay" ? "Replay" : "Discard"} ${which}`}</button>
          <button type="button" class="plain" onClick={() => setAsked("")}>Cancel</button>
        </div>
      )}
      <div class="said" aria-live="polite">
        <Sent run={run.run} done={() => setTried(null)} />
        {!waits && settings.get("done") && <RefreshOffer herd={run.herd} />}
        {!waits && fresh ? fresh.status === "completed" && <p><span class="state"><Mark shape={passes ? "completed" : "failed"} />{verdict(fresh, named)}</span> <span class="is-wrong">{refusing(fresh)}</span></p>
          : open > 0 && !waits && <p class="quiet">{settings.get("find") && !want.rows && <b>This applies to {which}, not only the search results. Select rows to narrow it. </b>}A test writes nothing. A replay reads {many === 1 ? "this row" : "these rows"} of <span class="code">{sources || "the source"}</span> again, as a new run.</p>}
        {ignored && <p class="is-waits">Edited values apply only to selected rows, and no row is selected.</p>}
        {[...new Set(Object.values(no))].map((it) => it && <p key={it} class="quiet">{it}</p>)}
      </div>
    </form>
  );
}

function focus(it: HTMLElement | null): void {
  it?.focus();
}

/** Edits the expressions that apply to all selected rows, one per column. */
function Correct({ want, known }: { want: Wanted; known: readonly Rejected[] }) {
  const [more, setMore] = useState(false);
  const first = known[0] && broken(known[0], address.value.query.get("rule"));
  const change = (nth: number, text: string) => settle({ set: Object.assign([...want.set], { [nth]: text }).filter((it) => it !== "").join("\n") });
  return (
    <div class="fields">
      {[...want.set, ...(more || want.set.length === 0 ? [""] : [])].map((it, i) => (
        <label key={i}>{i === 0 ? "Correct with" : "and"}<input class="long code" value={it} placeholder={i === 0 ? example(first?.field ?? null, first?.actual) : ""} title="A CEL expression over the row" spellcheck={false} autocomplete="off" onInput={(event) => change(i, event.currentTarget.value)} /></label>
      ))}
      {want.set.length > 0 && !more && <button type="button" class="plain" onClick={() => setMore(true)}>Add another column</button>}
    </div>
  );
}

/** Offers the newest version of the pipeline if it differs, since its rules may accept the rows. */
function Version({ run }: { run: Run }) {
  const same = (it: { readonly herd: string; readonly scenario: string }) => it.herd === run.herd && it.scenario === run.scenario;
  const [deployed, latest] = [useDeployments().data?.deployments.find(same), useRunsOf(run)[0]];
  const newest = (deployed ?? latest)?.dag;
  const other = newest !== undefined && newest !== run.dag ? newest : null;
  const dag = useAnswer<Dag>(other && `dags/${encodeURIComponent(other)}`, true).data;
  if (!other) return null;
  return (
    <div class="fields">
      <label>Pipeline version<select value={address.value.query.get("dag") ?? ""} onChange={(it) => settle({ dag: it.currentTarget.value })}>
        <option value="">version used by the run</option>
        <option value={other}>latest version{dag && `, ${declared(dag).map((it) => `${plain(it.id)} ${it.version}`).join(", ")}`}</option>
      </select></label>
    </div>
  );
}

/** Tracks the replay run. When it completes, the corrections and the dry run are cleared. */
function Sent({ run, done }: { run: string; done: () => void }) {
  const settings = address.value.query;
  const id = settings.get("sent") ?? settings.get("done");
  const sent = useAnswer<RunDetail>(id && `runs/${encodeURIComponent(id)}`).data;
  const over = settings.get("sent") !== null && sent !== undefined && ended(sent.status);
  useEffect(() => {
    if (!over) return;
    if (sent.status === "completed") {
      forget(run);
      done();
    }
    settle({ sent: null, done: id, ...(sent.status === "completed" ? { rows: null, set: null, dag: null } : {}) });
    refresh();
  }, [over]);
  if (!id) return null;
  const status = sent?.status ?? "pending";
  const link = <a href={to(["runs", id])}>Run <span class="code">{brief(id)}</span></a>;
  const now = state(status);
  return <p><span class={`state ${now.tone}`}><Mark shape={now.shape} label={now.word} /></span>{link} {became(id, status, sent?.rows ?? null)}</p>;
}

function became(id: string, status: string, counted: Counted | null) {
  if (status === "held") return "is held: publish it to complete the replay.";
  if (status === "failed" || status === "cancelled") return `${status === "failed" ? "failed" : "was cancelled"}: nothing was written, and the rows remain in quarantine.`;
  if (status !== "completed" || !counted) return "is replaying the rows.";
  return <>wrote {rows(counted.written)}{counted.quarantined > 0 && <> and <a href={to(["quarantine"], { run: id })}>rejected {count(counted.quarantined)} again</a></>}.</>;
}
