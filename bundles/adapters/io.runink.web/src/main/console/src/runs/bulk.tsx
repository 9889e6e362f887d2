import { useState } from "preact/hooks";
import { call, problem, refresh } from "../api";
import { refusal } from "../parts/deeds";
import { Message } from "../parts/say";
import { count } from "../text";

export interface BulkRequest {
  readonly name: string;
  readonly herd: string;
  readonly path: string;
  readonly body?: unknown;
  /** The selected items that it covers. */
  readonly keys: readonly string[];
  /** Why it must not be sent. */
  readonly skipped?: string | undefined;
}

export interface BulkAction {
  readonly label: string;
  readonly question: string;
  /** Follows the number of successful requests, such as "retries started". */
  readonly outcome: string;
  readonly requests: readonly BulkRequest[];
}

interface BulkProps {
  readonly selected: readonly string[];
  readonly actions: readonly BulkAction[];
  readonly deselect: (keys: readonly string[]) => void;
}

/** Returns the reason why a request failed; null if it succeeded. */
async function send(request: BulkRequest): Promise<string | null> {
  try {
    await call("POST", request.path, request.body ?? {});
    return null;
  } catch (error) {
    const { status, code, detail, remedy } = problem(error);
    return status === 0 ? "the server did not respond, so the outcome is unknown" : `${code ?? ""} ${detail}${remedy ? `; ${remedy}` : ""}`;
  }
}

function denial({ label, requests }: BulkAction): string | null {
  const reasons = requests.map((it) => refusal(label, "run.start", it.herd));
  return reasons.includes(null) ? null : reasons[0] ?? null;
}

/** Confirms an action, sends its requests in order, and reports each failure. Failed items remain selected. */
export function BulkBar({ selected, actions, deselect }: BulkProps) {
  const [confirming, setConfirming] = useState<string | null>(null);
  const [report, setReport] = useState<{ action: BulkAction; results: readonly (string | null)[] } | null>(null);
  const working = report !== null && report.results.length < report.action.requests.length;
  const available = working ? [] : actions.filter((it) => it.requests.length > 0);
  const pending = available.find((it) => it.label === confirming);
  const execute = async (action: BulkAction) => {
    const results: (string | null)[] = [];
    setConfirming(null);
    setReport({ action, results: [] });
    for (const request of action.requests) {
      results.push(request.skipped ?? await send(request));
      if (results.at(-1) === null) deselect(request.keys);
      setReport({ action, results: [...results] });
    }
    refresh();
  };
  if (selected.length === 0 && !report) return null;
  return (
    <div class="act bulk">
      {report && (
        <div class="bulk-report" role="status" tabIndex={0}>
          <b>{count(report.results.filter((it) => it === null).length)} of {count(report.action.requests.length)} {report.action.outcome}{working && "…"}</b>
          <ul>{report.results.map((it, i) => it && <li key={i} class="is-wrong">{report.action.requests[i]?.name}: <Message text={it} /></li>)}</ul>
        </div>
      )}
      <p aria-live="polite">{pending ? pending.question : `${count(selected.length)} selected. ${available.map(denial).find(Boolean) ?? ""}`}</p>
      {pending ? (
        <div class="do">
          <button key={pending.label} class="main" onClick={(event) => event.detail < 2 && void execute(pending)}>Confirm</button>
          <button class="plain" onClick={() => setConfirming(null)}>Back</button>
        </div>
      ) : (
        <div class="do">
          {available.map((it) => <button key={it.label} aria-disabled={denial(it) !== null} onClick={() => denial(it) ?? setConfirming(it.label)}>{it.label}</button>)}
          {!working && <button class="plain" onClick={() => { deselect(selected); setReport(null); }}>Clear</button>}
        </div>
      )}
    </div>
  );
}
