import { useMemo } from "preact/hooks";
import { address, settle } from "../address";
import { useAnswer } from "../api";
import { download } from "../download";
import type { RunDetail, Schemas } from "../model";
import { refusal } from "../parts/deeds";
import { Section } from "../parts/frame";
import { None, Read } from "../parts/say";
import { count, plain } from "../text";
import "./task.css";

const TITLE = "Artifacts";
/** An artifact can have 64 MiB, whose layout would block the page. */
const CHARACTERS_MAX = 500_000;

/** Shows the files that an ended run's task has retained. Without the permission nothing is requested, because denials are logged. */
export function Artifacts({ run }: { run: RunDetail }) {
  const denied = refusal("Read artifacts", "run.output", run.herd);
  const path = `runs/${encodeURIComponent(run.run)}/artifacts`;
  const list = useAnswer<Schemas["RunArtifactList"]>(denied ? null : path, true);
  const selected = address.value.query.get("artifact");
  const artifact = useAnswer<Schemas["RunArtifact"]>(denied || !selected ? null : `${path}/${encodeURIComponent(selected)}`, true);
  if (denied) return selected ? <Section title={TITLE}><None>{denied}</None></Section> : null;
  if (!selected && !list.problem && !list.data?.artifacts.length) return null;
  return (
    <Section title={TITLE}>
      <Read answer={list}>{({ artifacts }) => (
        <div class="task-tools">
          {artifacts.map((it) => <button key={it} type="button" aria-pressed={it === selected} onClick={() => settle({ artifact: it === selected ? null : it })}>{plain(it)}</button>)}
        </div>
      )}</Read>
      {selected && <Read answer={artifact}>{(it) => <Viewer key={it.name} {...it} />}</Read>}
    </Section>
  );
}

function Viewer({ name, text }: Schemas["RunArtifact"]) {
  const shown = useMemo(() => text.slice(0, CHARACTERS_MAX).replace(/[^\n\t]+/g, plain), [text]);
  return (
    <>
      <pre class="log task-artifact" tabIndex={0} role="group" aria-label={name}>{shown}</pre>
      <p class="more">
        {text.length > CHARACTERS_MAX && `Only the first ${count(CHARACTERS_MAX)} characters are shown. `}
        <button type="button" class="link" onClick={() => download(name, text)}>Download {plain(name)}</button>
      </p>
    </>
  );
}
