import { useState } from "preact/hooks";
import { herd } from "../herd";
import { FileName } from "../lineage/name";
import type { Schemas } from "../model";
import { useAsked } from "../parts/asked";
import { complete, Gaps } from "../parts/coverage";
import { Copy } from "../parts/deeds";
import { Evidence } from "../parts/evidence";
import { Head, Section } from "../parts/frame";
import { Mark } from "../parts/marks";
import { None, Trouble } from "../parts/say";
import { Table } from "../parts/table";
import { capital, count, many, plain, rows } from "../text";
import { Erasures } from "./erasures";
import { Proof } from "./erasure-proof";
import { forbidden, Place, Questions } from "./questions";

type Plan = Schemas["ErasurePlan"];
type Location = Schemas["PersonLocation"] & Partial<Schemas["ErasureTarget"]>;
/** A search result; an erasure plan has further members. */
type Found = Omit<Schemas["PersonReport"] & Partial<Plan>, "places"> & { places: Location[] };

type Verb = "find" | "erase" | "certify" | "request";

/** The number of lines that are listed per location. */
const LINES = 8;

/** Finds a person's data and shows how to erase it. The person's key appears in no URL or response. */
export function Person() {
  const [key, setKey] = useState("");
  const [column, setColumn] = useState("");
  const [subjects, setSubjects] = useState("");
  const [verb, setVerb] = useState<Verb>("find");
  const asked = useAsked<Found>(true);
  const { data } = asked;
  const no = forbidden("Find", "run.start");
  const of = herd();
  const kinds = subjects.trim();
  const ask = (next: Verb) => {
    if (no || asked.working || key.trim() === "") return;
    setVerb(next);
    void asked.ask(`compliance/${next === "find" ? "find" : "erase"}`, { person: key.trim(), ...(column ? { column } : {}), ...(kinds ? { subjects: kinds } : {}), ...(of ? { herd: of } : {}), ...(next === "certify" || next === "request" ? { [next]: true } : {}) });
  };
  const all = data?.places.reduce((sum, it) => sum + it.rows, 0) ?? 0;
  const words = ["runi", "compliance", verb === "find" ? "find" : "erase", ...(verb === "certify" || verb === "request" ? [`--${verb}`] : []), ...(column ? ["--column", column] : []), ...(kinds ? ["--subjects", kinds] : []), ...(of ? ["--herd", of] : []), "-"];
  const button = (next: Verb, does: string, main = false) => (
    <button type={main ? "submit" : "button"} class={main && !data ? "main" : ""} aria-disabled={no ? "true" : undefined} title={no ?? undefined} aria-busy={asked.working && verb === next} onClick={main ? undefined : () => ask(next)}>{asked.working && verb === next ? "Searching…" : does}</button>
  );
  return (
    <>
      <Head title={data ? (all === 0 ? (complete(data) ? "No data found for this person" : "No rows found, but the search is incomplete") : `${rows(all)} for this person in ${many(data.places.length, "dataset")}`) : "Find a person's data"} facts={<Questions at="person" />} />
      <form class="fields asked" onSubmit={(it) => {
        it.preventDefault();
        ask("find");
      }}>
        <label class="long">Person identifier<input value={key} placeholder="for example, a customer number" spellcheck={false} autocomplete="off" onInput={(it) => {
          setKey(it.currentTarget.value);
          asked.forget();
        }} /></label>
        <label>Column<input value={column} placeholder="the subject key" spellcheck={false} autocomplete="off" onInput={(it) => {
          setColumn(it.currentTarget.value.trim());
          asked.forget();
        }} /></label>
        <label>Subjects<input value={subjects} placeholder="all kinds" spellcheck={false} autocomplete="off" onInput={(it) => {
          setSubjects(it.currentTarget.value);
          asked.forget();
        }} /></label>
        {button("find", "Find", true)}
        {button("erase", "Plan erasure")}
        {button("certify", "Verify erasure")}
        {data && all > 0 && verb !== "request" && button("request", "Request erasure")}
        <Copy words={words} {...(key.trim() ? { input: key.trim() } : {})} />
      </form>
      {no && <p class="quiet">{no}</p>}
      {asked.trouble && <Trouble problem={asked.trouble} />}
      <div aria-live="polite">{data && <Places of={data} verb={verb} />}</div>
      <Erasures />
    </>
  );
}

function Places({ of, verb }: { of: Found; verb: Verb }) {
  const wide = verb !== "find";
  const assumed = Object.entries(of.assumed ?? {});
  return (
    <>
      {verb === "certify" && <p class="asked"><span class={`state ${of.erased ? "" : "wrong"}`}><Mark shape={of.erased ? "completed" : "failed"} />{of.erased ? `No erasable data remains${assumed.length > 0 ? ", if the assumptions below hold" : ""}` : of.places.some((it) => it.state === "erasable") || complete(of) ? "Rows remain" : "Not certified: the search is incomplete"}</span></p>}
      {of.request && <p class="asked"><span class="state waits"><Mark shape="waiting" />Erasure <span class="code">{of.request}</span> is awaiting approval by another user</span></p>}
      <div class="block"><Section title={wide ? "Erasure plan" : "Locations"} aside={<Evidence of={of} name={verb} />}>
        {of.places.length === 0 ? <None>No source with a subject key contains a matching row, and no output was derived from one.</None> : (
          <Table head={<tr><th class="grow">Dataset</th><th class="num">Rows</th><th class="wide">Lines</th><th class="wide">Unmasked</th>{wide && <th>State</th>}<th>{wide ? "Deleted by" : "Written by"}</th></tr>}>
            {of.places.map((it) => (
              <tr key={it.dataset + it.kind}>
                <td class="name"><FileName of={it.dataset} />{it.kind === "rejected" && <span class="quiet"> rejected</span>}<Place of={it.dataset} /></td>
                <td class="num">{count(it.rows)}</td>
                <td class="wide second">{it.lines.slice(0, LINES).join(", ") || "–"}{it.lines.length > LINES && "…"}</td>
                <td class="wide code">{plain(it.clear.join(", ")) || <span class="zero">–</span>}</td>
                {wide && <td class={it.state === "held" ? "is-waits" : ""}>{it.state}</td>}
                <td>{wide ? plain(it.deletedBy ?? "") : it.pipeline === null ? "external" : plain(it.pipeline)}</td>
              </tr>
            ))}
          </Table>
        )}
      </Section></div>
      <p class="quiet">Compared columns: {plain(of.compared.join(", ")) || "none"}.</p>
      {verb === "certify" && <Proof datasets={of.datasets ?? []} remedies={of.remedies ?? {}} />}
      <Gaps of={of} />
      {verb === "erase" && of.steps && of.steps.length > 0 && (
        <div class="block"><Section title="Erasure steps"><ol class="plainly">{of.steps.map((it) => <li key={it}>{it.startsWith("runi ") ? <span class="code">{plain(it)}</span> : capital(plain(it))}</li>)}</ol></Section></div>
      )}
    </>
  );
}
