import { to } from "../address";
import type { Schemas } from "../model";
import { DATASET_STATES } from "../overview/datasets";
import { Section } from "../parts/frame";
import { StateMark } from "../parts/marks";
import { Message, None } from "../parts/say";
import { Table } from "../parts/table";
import { capital, count, many, plain } from "../text";
import { moment, zone } from "../time";

/** Shows the record of a dataset: its state, the stored forms of its columns, and its changes. */

type Detail = Schemas["DatasetDetail"];
type Column = Schemas["ProtectedColumn"];
type Form = Schemas["StoredForm"];

/** The number of ranges that fit into a cell. */
const RANGES_MAX = 3;
const NOTHING = <span class="zero">–</span>;

const NOTES: Readonly<Record<Schemas["DatasetContents"]["kind"], string>> = {
  written: "",
  assumed: "A task wrote rows without reporting their columns. It may have copied the personal data of its inputs.",
  rejected: "This is a dead-letter queue, in which personal columns are masked.",
  unknown: "The columns of some rows are unknown, because their pipeline is no longer stored.",
  declared: "Runink has not written this dataset, and knows only what its readers declare.",
  planned: "Runink has written no rows yet. This is what a run would write.",
  hidden: "You need the permission contract.read to see the columns.",
};

const PERSONAL: Readonly<Record<Column["personal"], string>> = { no: "", exempted: "exempted", possible: "possibly", yes: "yes" };
const ROWS: Readonly<Record<Form["rows"], string>> = { latest: "the latest rows", earlier: "older rows", leftover: "rows and columns that a complete copy did not update" };

function ranges(all: readonly string[]): string {
  const omitted = all.length > RANGES_MAX ? all.length - RANGES_MAX + 1 : 0;
  return all.slice(omitted).join(", ") + (omitted > 0 ? ` and ${many(omitted, "earlier range")}` : "");
}

/** Describes a form, and which rows have it unless all of them do. */
function storedAs({ masks, rows, partitions }: Form, only: boolean): string {
  const steps = masks.map((it) => (it.assumed ? "assumed " : "") + it.method + (it.precision && ` to ${it.precision}`) + (it.secret && ` (${it.replaced ? "an earlier value of " : ""}secret ${it.secret})`));
  const where = rows === "latest" && (only || partitions.length === 0) ? "" : ` in ${rows === "latest" ? "rows" : ROWS[rows]}${partitions.length > 0 ? ` of ${ranges(partitions)}` : ""}`;
  return (steps.join(", then ") || "clear") + where;
}

export function States({ of }: { of: Detail }) {
  if (of.states.length === 0) return null;
  return (
    <Section title="State">
      <Table head={<tr><th>State</th><th>Partitions</th><th class="grow">Reason</th></tr>}>
        {of.states.map((it, i) => (
          <tr key={i}>
            <td><StateMark state={DATASET_STATES[it.state]} />{it.running && <span class="quiet">, running</span>}</td>
            <td>{it.count > 0 ? ranges(it.partitions) : NOTHING}</td>
            <td class="cause">{it.reason ? <Message text={it.reason} /> : NOTHING}</td>
          </tr>
        ))}
      </Table>
    </Section>
  );
}

/** Lists only the columns that need protection or have some, because the page lists all columns too. */
export function Protection({ of }: { of: Detail }) {
  const columns = of.protection.filter((it) => it.personal !== "no" || it.subjectKey || it.forms.some((form) => form.masks.length > 0));
  const notes = of.contents.map((it) => NOTES[it.kind]).filter((it) => it !== "");
  return (
    <Section title="Protection">
      {notes.map((it) => <None key={it}>{it}</None>)}
      {columns.length === 0 && of.protection.length > 0 && <None>No column is known to have personal data.</None>}
      {columns.length > 0 && (
        <Table head={<tr><th>Column</th><th>Personal</th><th class="wide">Required mask</th><th class="grow">Stored as</th></tr>}>
          {columns.map((it) => (
            <tr key={`${it.part}/${it.name}`}>
              <td class="code">{plain(it.part ? `${it.part}.${it.name}` : it.name)}</td>
              <td>{[PERSONAL[it.personal], it.subjectKey && "subject key"].filter(Boolean).join(", ") || NOTHING}</td>
              <td class="wide">{it.required || NOTHING}</td>
              <td class="cause">{it.forms.map((form, i) => <div key={i}>{plain(storedAs(form, it.forms.length === 1))}</div>)}</td>
            </tr>
          ))}
        </Table>
      )}
    </Section>
  );
}

export function Changes({ of }: { of: Detail }) {
  if (of.changes.length === 0) return null;
  return (
    <Section title="Recent changes">
      <Table head={<tr><th>Time ({zone.value})</th><th>Cause</th><th class="wide">Partitions</th><th class="num">Rows</th><th class="grow wide">Reference</th></tr>}>
        {of.changes.map((it, i) => (
          <tr key={i}>
            <td>{moment(Date.parse(it.at))}</td>
            <td>{capital(it.cause)}</td>
            <td class="wide">{ranges(it.partitions) || NOTHING}</td>
            <td class="num">{it.rows === null ? NOTHING : count(it.rows)}</td>
            <td class="wide code">{it.pipeline ? <a href={to(["runs", it.reference])}>{plain(it.reference)}</a> : plain(it.reference)}</td>
          </tr>
        ))}
      </Table>
    </Section>
  );
}
