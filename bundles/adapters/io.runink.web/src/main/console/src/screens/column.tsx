import { address, go, here, to } from "../address";
import { query, useAnswer } from "../api";
import { herd } from "../herd";
import { FileName } from "../lineage/name";
import type { Schemas } from "../model";
import { Gaps } from "../parts/coverage";
import { Evidence } from "../parts/evidence";
import { Head, Section } from "../parts/frame";
import { Mark } from "../parts/marks";
import { None, Read } from "../parts/say";
import { Rows, Table } from "../parts/table";
import { count, file, many, plain } from "../text";
import { moment, zone } from "../time";
import { forbidden, Questions } from "./questions";

type Access = Schemas["ColumnAccessReport"];

const DID: Readonly<Record<string, string>> = { run: "ran a pipeline that reads it", look: "viewed rows", key: "detokenized its values" };

/** Shows who accessed the values of a column, and who was denied. */
export function ColumnAccess() {
  const { query: settings } = address.value;
  const column = settings.get("column") ?? "";
  const since = settings.get("since") ?? "";
  const no = forbidden("Search the decision log", "log.read");
  const answer = useAnswer<Access>(column && !no ? query("compliance/access", { column, since }) : null, true);
  const known = useAnswer<Schemas["PersonalDataReport"]>(query("compliance/personal", { herd: herd() }), true).data?.columns ?? [];
  const names = [...new Set(known.map((it) => `${it.dataset}.${it.column}`))].sort();
  const data = column ? answer.data : undefined;
  const people = new Set(data?.deeds.filter((it) => it.permitted).map((it) => it.who)).size;
  return (
    <>
      <Head
        title={data ? `${many(people, "user")} accessed ${plain(data.column ?? file(data.dataset))}` : "Column access"}
        facts={<Questions at="column" />}
        command={["runi", "compliance", "access", ...(since ? ["--since", since] : []), column || "DATASET.COLUMN"]}
      />
      <form class="fields asked" onSubmit={(it) => {
        it.preventDefault();
        const said = new FormData(it.currentTarget);
        const text = (name: string) => {
          const it = said.get(name);
          return typeof it === "string" ? it.trim() : "";
        };
        go(here({ column: text("column"), since: text("since") }));
      }}>
        <label class="long">Column<input name="column" list="columns" key={column} defaultValue={column} placeholder="data/customers.csv.email" spellcheck={false} /></label>
        <datalist id="columns">{names.map((it) => <option key={it} value={it} />)}</datalist>
        <label>Since<input name="since" type="date" key={since} defaultValue={since} /></label>
        <button type="submit" class={column ? "" : "main"} aria-disabled={no ? "true" : undefined} title={no ?? undefined}>Search</button>
      </form>
      {no && <p class="quiet">{no}</p>}
      <Gaps of={data} />
      {column && !no && (
        <Read answer={answer}>
          {({ readers, deeds }) => (
            <>
              <div class="block"><Section title="Access history" aside={<Evidence of={answer.data} name="access" />}>
                {deeds.length === 0 ? <None>The decision log records no access.</None> : (
                  <Table head={<tr><th>User</th><th class="grow">Action</th><th class="wide">Resource</th><th class="num">Count</th><th class="num">Last, {zone.value}</th></tr>}>
                    <Rows items={deeds} columns={5} row={(it, i) => (
                      <tr key={i}>
                        <td class="code id" title={plain(it.who)}>{plain(it.who)}</td>
                        <td class={it.permitted ? "" : "is-wrong"}>{!it.permitted && <Mark shape="cancelled" />} {it.permitted ? (DID[it.how] ?? it.how) : `denied: ${DID[it.how] ?? it.how}`}</td>
                        <td class="wide">{plain(it.on)}</td><td class="num">{count(it.times)}</td><td class="num"><time dateTime={it.last}>{moment(Date.parse(it.last))}</time></td>
                      </tr>
                    )} />
                  </Table>
                )}
              </Section></div>
              <div class="block"><Section title="Derived columns">
                {readers.length === 0 ? <None>No pipeline reads this column.</None> : (
                  <Table head={<tr><th class="grow">Dataset</th><th>Column</th><th>Values</th><th class="wide">Pipeline</th></tr>}>
                    {readers.map((it, i) => <tr key={i}><td class="name"><a href={to(["lineage"], { dataset: `${it.dataset}.${it.column}` })}><FileName of={it.dataset} /></a></td><td class="code">{plain(it.column)}</td><td>{it.masked ? "masked" : "unmasked"}</td><td class="wide">{plain(it.pipeline)}</td></tr>)}
                  </Table>
                )}
              </Section></div>
            </>
          )}
        </Read>
      )}
    </>
  );
}
