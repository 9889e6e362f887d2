import { to } from "../address";
import { query, useAnswer } from "../api";
import { herd } from "../herd";
import { FileName } from "../lineage/name";
import type { Schemas } from "../model";
import { Gaps } from "../parts/coverage";
import { Evidence } from "../parts/evidence";
import { Head, Section } from "../parts/frame";
import { InHerd } from "../parts/herd";
import { None, Read } from "../parts/say";
import { Rows, Table } from "../parts/table";
import { plain } from "../text";
import { Changes } from "./changes";
import { Checks } from "./checks";
import { ColumnAccess } from "./column";
import { Person } from "./person";
import { Place, Questions } from "./questions";
import { Unknown } from "./unknown";

/** Routes to the reports for auditors and data protection officers. */
export function Compliance({ path: [, question] }: { path: readonly string[] }) {
  switch (question) {
    case undefined:
      return <AllData />;
    case "person":
      return <Person />;
    case "column":
      return <ColumnAccess />;
    case "contract":
      return <Changes />;
    case "checks":
      return <Checks />;
    default:
      return <Unknown />;
  }
}

function AllData() {
  const of = { herd: herd() };
  const records = useAnswer<Schemas["ProcessingReport"]>(query("compliance/records", of), true);
  const personal = useAnswer<Schemas["PersonalDataReport"]>(query("compliance/personal", of), true);
  const retention = useAnswer<Schemas["RetentionReport"]>(query("compliance/retention", of), true);
  return (
    <>
      <Head title="Compliance" facts={<Questions at="" />} command={["runi", "compliance", "records"]} />
      <Gaps of={personal.data} />
      <div class="block">
        <Section title="Processing activities" aside={<Evidence of={records.data} name="records" />}>
          <Read answer={records}>{({ activities }) => activities.length === 0 ? <None>No pipeline that has run reads personal data.</None> : (
            <Table head={<tr><th>Pipeline</th><th class="grow">Purpose</th><th class="wide">Lawful basis</th><th class="wide">Retention</th><th>Data</th><th>Missing fields</th></tr>}>
              {activities.map((it) => <tr key={it.herd + it.pipeline}><td>{plain(it.pipeline)}<InHerd of={it} /></td><td>{plain(it.purpose.join(", "))}</td><td class="wide">{plain(it.lawfulBasis.join(", "))}</td><td class="wide">{plain(it.retention.join(", "))}</td><td class="code">{plain(it.data.join(", "))}</td><td class={it.missing.length > 0 ? "is-wrong" : "zero"}>{it.missing.join(", ").replace("lawfulBasis", "lawful-basis") || "–"}</td></tr>)}
            </Table>
          )}</Read>
        </Section>
      </div>
      <div class="block">
        <Section title="Personal data locations" aside={<Evidence of={personal.data} name="personal" />}>
          <Read answer={personal}>{({ columns }) => columns.length === 0 ? <None>No personal data found.</None> : (
            <Table foot={columns.some((it) => it.assumed) && "An assumed column could not be traced, so it has the labels of all its inputs, or only a contract states its mask."} head={<tr><th class="grow">Dataset</th><th>Column</th><th>Values</th><th class="wide">Mask</th><th class="wide">Pipeline</th></tr>}>
              <Rows items={columns} columns={5} row={(it, i) => <tr key={i}><td class="name"><a href={to(["lineage"], { dataset: `${it.dataset}.${it.column}` })}><FileName of={it.dataset} /></a><Place of={it.dataset} /></td><td class="code"><a href={to(["compliance", "column"], { column: `${it.dataset}.${it.column}` })} title="Show access history">{plain(it.column)}</a></td><td>{it.state}{it.assumed && <>, <span class="is-waits">assumed</span></>}</td><td class="wide">{it.rule || <span class="zero">–</span>}</td><td class="wide">{it.role} by {plain(it.pipeline)}</td></tr>} />
            </Table>
          )}</Read>
        </Section>
      </div>
      {personal.data && personal.data.possible.length > 0 && (
        <div class="block">
          <Section title="Possible copies by functions, programs and tasks">
            <Table head={<tr><th class="grow">Dataset</th><th>Columns</th><th>May contain</th><th class="wide">Pipeline</th></tr>}>
              <Rows items={personal.data.possible} columns={4} row={(it, i) => <tr key={i}><td class="name"><FileName of={it.dataset} /><Place of={it.dataset} /></td><td class="code">{plain(it.columns.join(", ")) || "any"}</td><td class="code">{plain(it.origin)}</td><td class="wide">{plain(it.pipeline)}</td></tr>} />
            </Table>
          </Section>
        </div>
      )}
      <div class="block">
        <Section title="Retention" aside={<Evidence of={retention.data} name="retention" />}>
          <Read answer={retention}>{({ datasets, unlimited }) => datasets.length + unlimited.length === 0 ? <None>No contract specifies a retention period.</None> : (
            <Table head={<tr><th class="grow">Dataset</th><th>Retention</th><th>Until</th><th>State</th></tr>}>
              {datasets.map((it) => <tr key={it.dataset}><td class="name"><FileName of={it.dataset} /><Place of={it.dataset} /></td><td>{plain(it.retention)}</td><td>{it.until?.slice(0, 10) ?? "–"}</td><td class={it.state === "expired" ? "is-wrong" : ""}>{it.state}</td></tr>)}
              {unlimited.map((it) => <tr key={it}><td class="name"><FileName of={it} /><Place of={it} /></td><td>none</td><td>–</td><td class="is-waits">unlimited</td></tr>)}
            </Table>
          )}</Read>
        </Section>
      </div>
    </>
  );
}
