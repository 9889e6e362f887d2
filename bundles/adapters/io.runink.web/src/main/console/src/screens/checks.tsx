import { herd } from "../herd";
import { FileName } from "../lineage/name";
import type { Schemas } from "../model";
import { useAsked } from "../parts/asked";
import { complete, type Coverage, Gaps } from "../parts/coverage";
import { Copy } from "../parts/deeds";
import { Evidence } from "../parts/evidence";
import { Head, Section } from "../parts/frame";
import { Mark } from "../parts/marks";
import { None, Trouble } from "../parts/say";
import { Table } from "../parts/table";
import { count, many, plain } from "../text";
import { forbidden, Place, Questions } from "./questions";

type Masking = Schemas["MaskingReport"];

type Leaks = Schemas["LeakReport"];

/**
 * Checks that data is masked as contracts require, and that no values have leaked. Both checks read files, so they run
 * on demand.
 */
export function Checks() {
  return (
    <>
      <Head title="Masking and leak checks" facts={<Questions at="checks" />} />
      <div class="block"><Masks /></div>
      <div class="block"><LeakedValues /></div>
    </>
  );
}

function Ask({ does, no, working, ask, command }: { does: string; no: string | null; working: boolean; ask: () => void; command: string }) {
  const of = herd();
  return (
    <>
      <div class="do">
        <button aria-disabled={no ? "true" : undefined} title={no ?? undefined} aria-busy={working} onClick={() => !no && !working && ask()}>{working ? "Searching…" : does}</button>
        <Copy words={["runi", "compliance", command, ...(of ? ["--herd", of] : [])]} />
      </div>
      {no && <p class="quiet">{no}</p>}
    </>
  );
}

function Masks() {
  const asked = useAsked<Masking>();
  const { data } = asked;
  const no = forbidden("Check masking", "run.start");
  return (
    <Section title="Masking" aside={data ? <Evidence of={data} name="masking" /> : "checks all pipeline outputs, including for unmasked card numbers"}>
      <Ask does="Check masking" no={no} working={asked.working} command="masking" ask={() => void asked.ask("compliance/masking", { ...(herd() ? { herd: herd() } : {}) })} />
      {asked.trouble && <Trouble problem={asked.trouble} />}
      <div aria-live="polite">{data && <Found of={data} bad={data.faults.length} fine={`${many(data.columns.length, "column")} ${data.columns.length === 1 ? "is" : "are"} masked as the contracts require`} wrong={many(data.faults.length, "violation")} searched={`${many(data.scanned.length, "file")} searched for card numbers`} />}</div>
      {data && data.faults.length > 0 && (
        <Table head={<tr><th class="grow">Dataset</th><th>Column</th><th>Violation</th></tr>}>
          {data.faults.map((it) => <tr key={it.dataset + it.column + it.problem}><td class="name"><FileName of={it.dataset} /><Place of={it.dataset} /></td><td class="code">{plain(it.column)}</td><td class="is-wrong">{plain(it.problem)}</td></tr>)}
        </Table>
      )}
      {data && data.columns.length > 0 && (
        <Table head={<tr><th class="grow">Dataset</th><th>Column</th><th>Mask</th><th>Values</th><th class="wide">Pipeline</th></tr>}>
          {data.columns.map((it, i) => <tr key={i}><td class="name"><FileName of={it.dataset} /><Place of={it.dataset} /></td><td class="code">{plain(it.column)}</td><td>{it.rule}</td><td>{it.state}</td><td class="wide">{plain(it.pipeline)}</td></tr>)}
        </Table>
      )}
      <Gaps of={data} />
    </Section>
  );
}

function LeakedValues() {
  const asked = useAsked<Leaks>();
  const { data } = asked;
  const no = forbidden("Search for leaks", "run.start");
  return (
    <Section title="Leaks" aside={data ? <Evidence of={data} name="leaks" /> : "personal values in logs, lineage, reports and test samples"}>
      <Ask does="Search for leaks" no={no} working={asked.working} command="leaks" ask={() => void asked.ask("compliance/leaks", { ...(herd() ? { herd: herd() } : {}) })} />
      {asked.trouble && <Trouble problem={asked.trouble} />}
      <div aria-live="polite">{data && <Found of={data} bad={data.leaks.length} fine="No leaked personal data found" wrong={`${many(data.leaks.length, "file")} with personal values`} searched={`${many(data.files, "file")} searched for ${many(data.values, "value")}`} />}</div>
      {data && (data.leaks.length === 0 ? <None>The search compared digests, so no value left its slice.</None> : (
        <Table head={<tr><th class="grow">File</th><th>Leaked columns</th></tr>}>
          {data.leaks.map((it) => <tr key={it.file}><td class="name code">{plain(it.file)}</td><td class="is-wrong">{Object.entries(it.columns).map(([column, values]) => `${plain(column)} (${count(values)})`).join(", ")}</td></tr>)}
        </Table>
      ))}
      {data && <p class="quiet">Compared columns: {plain(data.compared.join(", ")) || "none"}. Values that the sources no longer have were not compared.</p>}
      <Gaps of={data} />
    </Section>
  );
}

function Found({ of, bad, fine, wrong, searched }: { of: Coverage; bad: number; fine: string; wrong: string; searched: string }) {
  const passed = bad === 0 && complete(of);
  return <p class="asked"><span class={`state ${passed ? "" : "wrong"}`}><Mark shape={passed ? "completed" : "failed"} />{passed ? fine : bad > 0 ? wrong : "No findings, but the search is incomplete"}</span> <span class="quiet">{searched}</span></p>;
}
