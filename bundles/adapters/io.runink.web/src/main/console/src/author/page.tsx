import { signal } from "@preact/signals";
import { useEffect, useMemo, useState } from "preact/hooks";
import { problem, type Problem } from "../api";
import { me } from "../me";
import type { Schemas } from "../model";
import { Message, Trouble, Waiting } from "../parts/say";
import { Section } from "../parts/frame";
import { count, plain, rows } from "../text";
import "./author.css";
import { Columns } from "./columns";
import { Deploy, Download } from "./deploy";
import { Editor } from "./editor";
import { setPersonal, type Draft } from "./edits";
import { Preview } from "./preview";
import { post } from "./request";
import { TriggerFields } from "./trigger";
import { SampleForm, type Session } from "./upload";

/** The pause in typing after which the server compiles the draft. */
const CHECK_DELAY = 400;
const RETRY_DELAY = 5_000;

/** Survives navigation within the console. It is not written to browser storage, because it contains the sample. */
const session = signal<Session | null>(null);
let downloaded: Draft | null = null;

const unsaved = () => session.value !== null && session.value.draft !== downloaded;
addEventListener("beforeunload", (event) => unsaved() && event.preventDefault());

function edit(change: Partial<Draft>): void {
  const before = session.value;
  if (!before) return;
  const draft = { ...before.draft, ...change };
  if (draft.scenario !== before.draft.scenario || draft.contract !== before.draft.contract) session.value = { ...before, draft };
}

function discard(): void {
  if (!unsaved() || confirm("Discard this draft? It has not been downloaded.")) session.value = null;
}

/** Returns the latest check, and whether it is of this text. */
function useCheck(draft: Draft) {
  const [last, setLast] = useState<{ draft: Draft; check: Schemas["DraftCheck"] } | null>(null);
  const [error, setError] = useState<Problem | null>(null);
  useEffect(() => {
    let active = true;
    const request = async () => {
      try {
        const check = await post<Schemas["DraftCheck"]>("drafts/check", draft);
        if (!active) return;
        setLast({ draft, check });
        setError(null);
      } catch (cause) {
        if (!active) return;
        setError(problem(cause));
        if ([0, 429, 502, 503].includes(problem(cause).status)) timer = setTimeout(() => void request(), RETRY_DELAY);
      }
    };
    let timer = setTimeout(() => void request(), last ? CHECK_DELAY : 0);
    return () => {
      active = false;
      clearTimeout(timer);
    };
  }, [draft]);
  return { check: last?.check, current: last?.draft === draft, error };
}

export function AuthorPage() {
  const it = session.value;
  return (
    <>
      <div class="head">
        <div>
          <h1>New pipeline{it && `: ${it.draft.name}`}</h1>
          {it ? (
            <p class="facts">
              <span>Herd {it.draft.herd}</span>
              <span>Inferred from {rows(it.rows)} of {plain(it.sample.name)}</span>
              {it.malformed > 0 && <span class="is-wrong">{count(it.malformed)} of them cannot be read</span>}
            </p>
          ) : <p class="facts">Start with a file. Then review its columns, preview the result, and choose a schedule.</p>}
        </div>
        {it && <button type="button" onClick={discard}>Start over</button>}
      </div>
      {it ? <DraftView {...it} /> : me.value ? <SampleForm onDraft={(created) => (session.value = created)} /> : <Waiting />}
    </>
  );
}

function DraftView({ draft, sample, doubts }: Session) {
  const { check, current, error } = useCheck(draft);
  const [ofContract, ofScenario] = useMemo(() => {
    const select = (java: boolean) => (check?.diagnostics ?? []).filter((it) => (it.problem.file ?? "").endsWith(".java") === java);
    return [select(true), select(false)] as const;
  }, [check]);
  const valid = current && check?.diagnostics.every((it) => it.severity !== "error");
  const status = current ? <span class={valid ? "is-ok" : "is-wrong"}>{valid ? "The draft compiles" : "The draft has errors"}</span> : "Not checked yet";
  return (
    <div class="draft-grid block">
      {error && <div class="draft-wide"><Trouble problem={error} /></div>}
      <Section title="1. Review the columns">
        <div class="draft-stack">
          {check ? <Columns check={check} current={current} onToggle={(it) => edit(setPersonal(draft, it, !it.personal))} /> : <Waiting />}
          {doubts.length > 0 && <h3>Confirm what was inferred</h3>}
          {doubts.map((it) => <p key={it} class="second"><Message text={it} /></p>)}
        </div>
      </Section>
      <Section title="2. Edit rules and steps" aside={<span role="status">{status}</span>}>
        <div class="draft-stack">
          <p class="second">The <a href="#/manual/guides/contracts">contract</a> defines valid rows. Type @ for the available rules.</p>
          <Editor label="Contract" file="draft.java" text={draft.contract} diagnostics={ofContract} onChange={(contract) => edit({ contract })} />
          <p class="second">The <a href="#/manual/guides/scenarios">scenario</a> reads, transforms and writes them.</p>
          <Editor label="Scenario" file="draft.dsl" text={draft.scenario} diagnostics={ofScenario} onChange={(scenario) => edit({ scenario })} />
        </div>
      </Section>
      <div class="draft-wide">
        <Section title="3. Preview" aside="Runs the draft on the sample, and publishes nothing"><Preview draft={draft} sample={sample} /></Section>
      </div>
      <Section title="4. Schedule and deploy" aside={!valid && status}>
        <div class="draft-stack">
          <TriggerFields scenario={draft.scenario} source={check?.sources[0]} onChange={(scenario) => edit({ scenario })} />
          <Deploy draft={draft} sample={sample} sources={valid ? check?.sources : undefined} />
        </div>
      </Section>
      <Section title="5. Save to Git"><Download draft={draft} onSaved={() => (downloaded = draft)} /></Section>
    </div>
  );
}
