import { useState } from "preact/hooks";
import { fates, type Missing } from "../fate";
import { useAsked } from "../parts/asked";
import { Copy, refusal } from "../parts/deeds";
import { Trouble } from "../parts/say";
import { plain } from "../text";

/** Searches for a row that is missing from an output. The key may be personal, so it is never put in a URL. */
export function Missed({ run, output, herd }: { run: string; output: string; herd: string }) {
  const [key, setKey] = useState("");
  const { data, trouble, working, ask } = useAsked<Missing>();
  const no = refusal("Find", "run.start", herd);
  const find = () => {
    if (!no && key.trim() !== "") void ask(`runs/${encodeURIComponent(run)}/missing`, { key: key.trim(), output });
  };
  return (
    <>
      <form class="fields asked" onSubmit={(it) => {
        it.preventDefault();
        find();
      }}>
        <label>Find a missing row<input value={key} placeholder="key or column=value" spellcheck={false} autocomplete="off" onInput={(it) => setKey(it.currentTarget.value)} /></label>
        <button type="submit" aria-disabled={no ? "true" : undefined} title={no ?? undefined} aria-busy={working}>{working ? "Searching…" : "Find"}</button>
        <Copy words={["runi", "why-not", "--run", run, "--output", output, "-"]} {...(key ? { input: key } : {})} />
      </form>
      {trouble && <Trouble problem={trouble} />}
      <div aria-live="polite">
        {no && <p class="quiet">{no}</p>}
        {data?.rows.length === 0 && <p>No matching row in the sources of this run.</p>}
        {data?.rows.map((it) => (
          <p key={`${it.from.uri}:${it.from.line}`}><span class="code">{plain(it.from.file ?? it.from.uri)}{it.from.line !== null && `:${it.from.line}`}</span> {fates(it).join("; ")}.</p>
        ))}
      </div>
    </>
  );
}
