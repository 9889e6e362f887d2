import { address, here, opened, settle } from "../address";
import { query, useAnswer } from "../api";
import type { Column, Schemas } from "../model";
import { Section } from "../parts/frame";
import { Mark } from "../parts/marks";
import { None, Read } from "../parts/say";
import { Table } from "../parts/table";
import { cell, count, percent, plain, rows } from "../text";
import { Missed } from "./missed";
import { OriginOf } from "./origin";

/** Previews a run's output, published or held: column profiles above the first rows. */

const FIRST = 20;
/** Profiling reads the whole file, so larger files are profiled on demand. */
const LIGHT = 64 * 1024 * 1024;

interface Props {
  readonly run: string;
  readonly herd: string;
  readonly output: string;
  readonly held: boolean;
  /** The file size, on pages where the preview is not the only content. */
  readonly size?: number;
}

export function Written({ run, herd, output, held, size = 0 }: Props) {
  const path = `runs/${encodeURIComponent(run)}/rows`;
  // On a dataset's page, its name is already in the title.
  const named = size > 0 ? "" : ` of ${plain(output)}`;
  const whole = size <= LIGHT || address.value.query.get("profile") !== null;
  const first = useAnswer<Schemas["DatasetRows"]>(query(path, { output, limit: FIRST }), true);
  const profile = useAnswer<Schemas["DatasetProfile"]>(whole ? query(path, { output, profile: "true" }) : null, true).data;
  const columns = new Map(profile?.columns.map((it) => [it.name, it]));
  return (
    <Section id="rows" title={profile ? `First rows${named}, with a profile of all ${count(profile.rows)}` : `First rows${named}`} aside={<>{held ? "Staged, not yet published" : "Current contents"}. {!whole && <><a href={here({ profile: "yes" })}>Profile all rows</a>, </>}<a href={here({ history: "yes" })}>Column history</a></>}>
      <Read answer={first}>
        {(data) => data.rows.length === 0 ? <None>This output has no rows.</None> : (
          <Table kind="data" label="Rows, horizontally scrollable" head={<tr><th><span class="unseen">Origin</span></th>{data.columns.map((name) => <th key={name}><b title={plain(name)}>{plain(name)}</b><Profile of={columns.get(name)} /></th>)}</tr>}>
            {data.rows.map((row, i) => <Row key={i} run={run} output={output} nth={i + 1} of={row} columns={data.columns} />)}
          </Table>
        )}
      </Read>
      <Asked run={run} output={output} />
      {!held && <Missed run={run} herd={herd} output={output} />}
    </Section>
  );
}

/** Looks up any output row by number, since only the first rows are shown. */
function Asked({ run, output }: { run: string; output: string }) {
  const asked = address.value.query.get("row") ?? "";
  return (
    <>
      <form class="fields asked" onSubmit={(it) => it.preventDefault()}>
        <label>Trace the origin of a row<input inputMode="numeric" value={asked} placeholder="row number, from 1" onInput={(it) => settle({ row: it.currentTarget.value.replace(/\D/g, "") })} /></label>
      </form>
      {Number(asked) > 0 && <OriginOf run={run} output={output} row={Number(asked)} />}
    </>
  );
}

interface RowProps {
  readonly run: string;
  readonly output: string;
  readonly nth: number;
  readonly of: Readonly<Record<string, unknown>>;
  readonly columns: readonly string[];
}

/** Renders a row that expands to show its origin. */
function Row({ run, output, nth, of, columns }: RowProps) {
  const place = `from-${nth}`;
  const [open, turn] = opened(place);
  return (
    <>
      <tr>
        <td><button class="turn-row" aria-expanded={open} aria-controls={place} aria-label={`Origin of row ${nth}`} onClick={turn}><Mark shape="open" /></button></td>
        {columns.map((name) => <td key={name} title={of[name] == null ? undefined : cell(of[name])}>{of[name] == null ? <span class="gone">missing</span> : cell(of[name])}</td>)}
      </tr>
      {open && <tr class="inside" id={place}><td colSpan={columns.length + 1}><OriginOf run={run} output={output} row={nth} /></td></tr>}
    </>
  );
}

/** Shows a column's completeness, distribution, minimum and maximum. */
function Profile({ of }: { of: Column | undefined }) {
  if (!of) return <><span>&nbsp;</span><svg class="hist" aria-hidden="true" /><span>&nbsp;</span><span>&nbsp;</span></>;
  const [form = ""] = Object.entries(of.forms).sort(([, a], [, b]) => b - a)[0] ?? [];
  const most = Math.max(1, ...of.frequent.map((it) => it.rows));
  const missing = of.rows - of.present;
  const different = of.present > 0 && of.distinct === of.present;
  const width = 100 / Math.max(1, of.frequent.length);
  return (
    <>
      <span>{form}</span>
      <svg class="hist" role="img" aria-label={`Most frequent: ${of.frequent.slice(0, 3).map((it) => `${cell(it.text)} in ${rows(it.rows)}`).join(", ")}`}>
        {different || of.frequent.length === 0 ? <rect class="f-line" y="94%" width="100%" height="6%" /> : of.frequent.map((it, i) => (
          <rect key={it.text} class="f-data" x={`${i * width}%`} y={`${100 - (100 * it.rows) / most}%`} width={`${0.8 * width}%`} height={`${(100 * it.rows) / most}%`}><title>{cell(it.text)}: {rows(it.rows)}</title></rect>
        ))}
      </svg>
      <span>{different ? "all distinct" : of.distinct < 0 ? "very many" : `${count(of.distinct)} distinct`}{missing > 0 && `, ${percent(missing, of.rows)} missing`}</span>
      <span title={`${cell(of.least)} to ${cell(of.most)}`} class="span">{of.least || of.most ? `${cell(of.least)} to ${cell(of.most)}` : "\u00a0"}</span>
    </>
  );
}
