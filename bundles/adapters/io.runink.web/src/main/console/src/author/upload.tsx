import { useState } from "preact/hooks";
import { query, refresh } from "../api";
import { herd as selectedHerd } from "../herd";
import { me } from "../me";
import type { Schemas } from "../model";
import { refusal } from "../parts/deeds";
import { None, Trouble } from "../parts/say";
import { parseFileName, setTrigger } from "./edits";
import { post, useAction } from "./request";
import { daily } from "./trigger";

export type Session = Schemas["GeneratedDraft"] & { readonly sample: File };

/** The first step: generates a draft from a file, and creates a herd if there is none. */
export function SampleForm({ onDraft }: { onDraft: (session: Session) => void }) {
  const visible = me.value?.herds ?? [];
  const denial = (it: string) => refusal("New pipeline", "contract.write", it) ?? refusal("New pipeline", "run.start", it);
  const herds = visible.filter((it) => !denial(it));
  const [herd, setHerd] = useState(herds.find((it) => it === selectedHerd()) ?? herds[0] ?? "main");
  const [sample, setSample] = useState<File | null>(null);
  const [name, setName] = useState("");
  const [snapshot, setSnapshot] = useState("false");
  const [options, setOptions] = useState("");
  const { busy, error, run } = useAction();

  const denied = visible[0] ? denial(visible[0]) : refusal("Create a herd", "herd.write", "*");
  if (herds.length === 0 && denied) return <div class="block"><None>{denied}</None></div>;

  const choose = (file: File | null) => {
    setSample(file);
    if (file) setName(parseFileName(file.name).name);
  };
  const submit = (event: Event) => {
    event.preventDefault();
    if (!sample) return;
    run(async () => {
      if (herds.length === 0) {
        await post("herds", { name: herd });
        refresh();
      }
      const { extension } = parseFileName(sample.name);
      const result = await post<Schemas["GeneratedDraft"]>(query("drafts/infer", { herd, name, extension, snapshot, options }), sample);
      onDraft({ ...result, sample, draft: { ...result.draft, scenario: setTrigger(result.draft.scenario, daily("06:00")) } });
    });
  };
  return (
    <form class="draft-stack draft-form block" onSubmit={submit}>
      <label class="draft-file">
        <b>Sample file</b>
        <span class="second">CSV, JSON, Parquet or Excel. The server stores it only when you deploy.</span>
        <input type="file" required onChange={(it) => choose(it.currentTarget.files?.[0] ?? null)} />
      </label>
      <div class="fields">
        <label>Pipeline name<input required value={name} onInput={(it) => setName(it.currentTarget.value)} /></label>
        {herds.length === 0 ? (
          <label>New herd<input required value={herd} onInput={(it) => setHerd(it.currentTarget.value)} /></label>
        ) : (
          <label>Herd<select value={herd} onChange={(it) => setHerd(it.currentTarget.value)}>{herds.map((it) => <option key={it}>{it}</option>)}</select></label>
        )}
        <label>
          Each later file contains
          <select value={snapshot} onChange={(it) => setSnapshot(it.currentTarget.value)}>
            <option value="false">New rows: add them to the output</option>
            <option value="true">All rows: replace the output</option>
          </select>
        </label>
      </div>
      {herds.length === 0 && <p class="second">A herd groups pipelines that share permissions and resource limits. This creates the first one.</p>}
      <details>
        <summary>Override the detected format</summary>
        <div class="fields">
          <label>
            Source options, one per line, such as header-line=3
            <textarea rows={3} value={options} onInput={(it) => setOptions(it.currentTarget.value)} />
          </label>
        </div>
      </details>
      <div class="do"><button class="main" aria-disabled={busy}>{busy ? "Reading the file…" : "Infer the contract"}</button></div>
      {error && <Trouble problem={error} />}
    </form>
  );
}
