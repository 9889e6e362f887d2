import { address, here, settle } from "../address";
import { useRunsOf } from "../herd";
import { usualMillis } from "../judge";
import type { Backfill, Deployment } from "../model";
import { Copy, Deeds } from "../parts/deeds";
import { Section } from "../parts/frame";
import { between, nth, within, type Unit } from "../partitions";
import { count, duration, many, plain } from "../text";

/** The backfill form. Shows the selected partitions and their cost before anything starts. */
export function Fill({ of }: { of: Deployment }) {
  const unit = of.partition as Unit;
  const { query } = address.value;
  const [from, last] = [query.get("from") ?? "", query.get("to") ?? ""];
  const together = Math.max(1, Number(query.get("together")) || 1);
  const again = query.get("again") !== null;
  const wrong = fault(from, last, unit);
  const set = (key: string) => (it: { currentTarget: HTMLInputElement }) => settle({ [key]: it.currentTarget.value });
  const field = (label: string, key: string, value: string, invalid: boolean) => (
    <label>{label}<input placeholder={SAMPLES[unit]} value={value} aria-invalid={invalid || undefined} onInput={set(key)} /></label>
  );
  const ready = from !== "" && wrong === null;
  const body = { deployment: of.name, herd: of.herd, from, ...(last ? { to: last } : {}), together: String(together), ...(again ? { again: true } : {}) };
  return (
    <Section title="New backfill" aside={<a href={here({ fill: null, from: null, to: null, together: null, again: null })}>Close</a>}>
      <form class="fields" onSubmit={(it) => it.preventDefault()}>
        {field(`First ${unit}`, "from", from, wrong !== null && from !== "" && nth(from, unit) === null)}
        {field(`Last ${unit} (default: latest)`, "to", last, wrong !== null && last !== "")}
        <label>Concurrent runs<input type="number" min="1" max="100" value={together} onInput={set("together")} /></label>
        <label>Completed partitions<select value={again ? "yes" : ""} onChange={(it) => settle({ again: it.currentTarget.value })}><option value="">skip</option><option value="yes">rerun</option></select></label>
      </form>
      <p class="cost" aria-live="polite">{wrong ? <span class="is-wrong">{wrong}</span> : from === "" ? <span>Enter a range to see an estimate.</span> : <Cost of={of} from={from} last={last} together={together} again={again} />}</p>
      {ready && (
        <div class="do">
          <Deeds deeds={[{ does: "Start backfill", path: "backfills", body, needs: "run.start", herd: of.herd, main: true, then: () => here({ fill: null, from: null, to: null, together: null, again: null }) }]} />
          <Copy words={["runi", "backfill", of.name, "--from", from, ...(last ? ["--to", last] : []), "--together", String(together), ...(again ? ["--again"] : [])]} />
        </div>
      )}
    </Section>
  );
}

const SAMPLES: Readonly<Record<Unit, string>> = { hour: "2027-01-01T06", day: "2027-01-01", month: "2027-01" };

function fault(from: string, last: string, unit: Unit): string | null {
  if (from !== "" && nth(from, unit) === null) return `“${plain(from)}” is not a valid ${unit}. Use the form ${SAMPLES[unit]}.`;
  if (last !== "" && nth(last, unit) === null) return `“${plain(last)}” is not a valid ${unit}. Use the form ${SAMPLES[unit]}.`;
  return from !== "" && last !== "" && last < from ? "The end of the range is before its start." : null;
}

/** Returns the latest possible partition by UTC. Like the whole cost estimate, it is an upper limit. */
function latest(unit: Unit): string {
  return new Date().toISOString().slice(0, SAMPLES[unit].length);
}

/** Estimates the number of runs and their duration. A schedule that skips days has fewer runs. */
function Cost({ of, from, last, together, again }: { of: Deployment; from: string; last: string; together: number; again: boolean }) {
  const usual = usualMillis(useRunsOf(of, { status: "completed" }), of);
  const until = last || latest(of.partition as Unit);
  const complete = within(of.complete, from, until);
  const all = between(from, until) - (again ? 0 : complete);
  if (all <= 0) return <span>Nothing to backfill: {many(complete, of.partition)} {complete === 1 ? "is" : "are"} complete.</span>;
  return (
    <span>
      Up to <b>{many(all, "run")}</b>{!again && complete > 0 && ` (${count(complete)} already complete)`}.{" "}
      {usual === null ? "No duration estimate is available yet." : <>A run usually takes {duration(usual)}, so the backfill will take about <b>{duration((usual * all) / Math.min(together, all))}</b>; live runs have priority.</>}
    </span>
  );
}

/** Returns the number of failed partitions of a backfill. */
export function failures(it: Backfill): number {
  return within(it.failed);
}
