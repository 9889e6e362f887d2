import { useState } from "preact/hooks";
import { query, useAnswer } from "../api";
import { herd } from "../herd";
import type { Schemas } from "../model";
import { useAsked } from "../parts/asked";
import { Section } from "../parts/frame";
import { None, Read, Trouble } from "../parts/say";
import { Table } from "../parts/table";
import { plain } from "../text";
import { field, may } from "./form";

export function Options({ of }: { of: Readonly<Record<string, string>> }) {
  return <p class="quiet">{plain(Object.entries(of).map(([key, value]) => `${key}=${value}`).join(", "))}</p>;
}

export function Connections() {
  const [tested, setTested] = useState<Schemas["ConnectionSummary"] | null>(null);
  const list = useAnswer<Schemas["ConnectionList"]>(query("connections", { herd: herd() }));
  return (
    <Section title="Connections" aside={<>To change them, edit <code>environments/NAME.toml</code> and run <code>runi apply</code></>}>
      <Read answer={list}>
        {({ connections }) => connections.length === 0 ? <None>No connections are visible to you.</None> : (
          <Table label="Connections" head={<tr><th>Name</th><th>Environment</th><th class="wide">Herd</th><th class="grow">Address and options</th><th><span class="unseen">Actions</span></th></tr>}>
            {connections.map((it) => (
              <tr key={`${it.herd}/${it.name}`}>
                <td class="code">{plain(it.name)}</td><td>{plain(it.environment)}</td><td class="wide">{plain(it.herd)}</td>
                <td class="cause">{plain(it.address)}<Options of={it.options} /></td>
                <td>{it.address.includes("://") && may("run.start", it.herd) && may("contract.write", it.herd) && <button class="link" aria-label={`Test ${plain(it.name)} of ${plain(it.herd)}`} onClick={() => setTested(it)}>Test</button>}</td>
              </tr>
            ))}
          </Table>
        )}
      </Read>
      {tested && <Trials key={`${tested.herd}/${tested.name}`} of={tested} />}
    </Section>
  );
}

function Trials({ of }: { of: Schemas["ConnectionSummary"] }) {
  const { data, trouble, working, ask } = useAsked<Schemas["ConnectionReport"]>();
  const submit = (form: HTMLFormElement) => {
    const location = field(new FormData(form), "location");
    void ask(`connections/${encodeURIComponent(of.name)}/trials`, { herd: of.herd, ...(location ? { location } : {}) });
  };
  return (
    <>
      <form class="editor" method="post" aria-label="Test connection" onSubmit={(it) => { it.preventDefault(); submit(it.currentTarget); }}>
        <div class="fields"><label>Schema or directory<input name="location" placeholder="default" spellcheck={false} /></label></div>
        <p class="quiet">The test creates scratch datasets in {plain(of.address)}, writes to them, and removes them. It can take several minutes.</p>
        <div class="do"><button class="main" aria-busy={working}>{working ? "Testing…" : `Test ${plain(of.name)}`}</button></div>
      </form>
      <div aria-live="polite">
        {trouble && <Trouble problem={trouble} />}
        {data && <p>{data.trials.filter((it) => it.status === "passed").length} of {data.trials.length} passed at {plain(data.location)}.</p>}
      </div>
      {data && (
        <Table label="Trials" head={<tr><th>Trial</th><th>Result</th><th class="grow">Detail</th></tr>}>
          {data.trials.map((it) => (
            <tr key={it.name}><td class="code">{plain(it.name)}</td><td class={it.status === "passed" ? undefined : "is-waits"}>{it.status}</td><td class="cause">{plain(it.detail)}</td></tr>
          ))}
        </Table>
      )}
    </>
  );
}
