import { autocompletion, type CompletionContext, type CompletionResult } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { setDiagnostics, type Diagnostic } from "@codemirror/lint";
import type { EditorState } from "@codemirror/state";
import { Decoration, EditorView, keymap, lineNumbers, MatchDecorator, ViewPlugin, type ViewUpdate } from "@codemirror/view";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Schemas } from "../model";
import { Finding } from "./finding";
import { post } from "./request";

const theme = EditorView.theme({
  "&": { isolation: "isolate", maxHeight: "28rem", border: "1px solid var(--edge)", borderRadius: "var(--radius)" },
  "&.cm-focused": { outline: "var(--ring)" },
  ".cm-scroller": { fontFamily: "var(--mono)", fontSize: "var(--text-s)", lineHeight: "var(--leading)" },
  ".cm-content": { caretColor: "var(--ink)" },
  ".cm-gutters": { background: "var(--wash)", color: "var(--ink-3)", border: "none" },
  ".cm-tooltip": { background: "var(--paper)", border: "1px solid var(--edge)", maxWidth: "min(32rem, 90vw)" },
  ".cm-tooltip-autocomplete ul li[aria-selected]": { background: "var(--accent)", color: "var(--on-accent)" },
  ".comment": { color: "var(--ink-3)" },
  ".literal": { color: "var(--ink-2)" },
  ".tag": { color: "var(--accent)" },
  ".personal": { color: "var(--waits)", background: "var(--waits-wash)", fontWeight: "var(--strong)" },
});

/** Scenarios and contracts share these tokens, so neither needs a grammar. */
const tokens = new MatchDecorator({
  regexp: /(?<comment>^\s*(?:#|\/\/).*)|(?<literal>"(?:\\.|[^"\\])*")|(?<personal>@(?:Pii|Mask)\b)|(?<tag>@\w+)/g,
  decoration: ({ groups = {} }) => Decoration.mark({ class: Object.keys(groups).find((it) => groups[it]) ?? "" }),
});

const highlighting = ViewPlugin.define(
  (view) => ({
    marks: tokens.createDeco(view),
    update(change: ViewUpdate) {
      this.marks = tokens.updateDeco(change, this.marks);
    },
  }),
  { decorations: (it) => it.marks },
);

async function complete(file: string, context: CompletionContext): Promise<CompletionResult | null> {
  const word = context.matchBefore(/\B@[A-Za-z]*/);
  if (!word) return null;
  // Requests all words once; the editor filters them. The check reports an unreachable server.
  const list = await post<Schemas["CompletionList"]>("drafts/complete", { file, text: "@", line: 0, character: 1 }).catch(() => null);
  const options = (list?.items ?? []).map((it) => ({ label: it.label, info: it.documentation.split("\n\n")[0]?.replaceAll("`", "") ?? "" }));
  return { from: word.from + 1, options, validFor: /^[A-Za-z]*$/ };
}

function locate(state: EditorState, { severity, problem }: Schemas["Diagnostic"]): Diagnostic {
  const line = state.doc.line(Math.min(problem.line ?? 1, state.doc.lines));
  const from = Math.min(line.from + (problem.column ?? 1) - 1, line.to);
  const next = Math.min(from + 1, line.to);
  return { from, to: state.wordAt(next)?.to ?? next, severity, source: problem.code, message: `${problem.message}; ${problem.remedy}` };
}

interface Props {
  readonly label: string;
  /** Its extension determines the completions. */
  readonly file: string;
  readonly text: string;
  readonly diagnostics: readonly Schemas["Diagnostic"][];
  readonly onChange: (text: string) => void;
}

export function Editor({ label, file, text, diagnostics, onChange }: Props) {
  const host = useRef<HTMLDivElement>(null);
  const editor = useRef<EditorView | null>(null);
  const listener = useRef(onChange);
  listener.current = onChange;

  useLayoutEffect(() => {
    if (!host.current) return;
    // In a shadow root, CodeMirror uses constructed style sheets. The content security policy forbids its <style> element.
    const root = host.current.attachShadow({ mode: "open" });
    const extensions = [
      theme,
      highlighting,
      lineNumbers(),
      history(),
      keymap.of([...defaultKeymap, ...historyKeymap]),
      autocompletion({ override: [(it) => complete(file, it)], icons: false }),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
      EditorView.updateListener.of((it) => it.docChanged && listener.current(it.state.doc.toString())),
    ];
    editor.current = new EditorView({ doc: text, root, parent: root, extensions });
    return () => editor.current?.destroy();
  }, []);

  useLayoutEffect(() => {
    const view = editor.current;
    if (view && view.state.doc.toString() !== text) view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text } });
  }, [text]);

  useLayoutEffect(() => {
    const view = editor.current;
    view?.dispatch(setDiagnostics(view.state, diagnostics.filter((it) => it.problem.line).map((it) => locate(view.state, it))));
  }, [diagnostics]);

  const reveal = (it: Schemas["Diagnostic"]) => {
    editor.current?.dispatch({ selection: { anchor: locate(editor.current.state, it).from }, scrollIntoView: true });
    editor.current?.focus();
  };
  const list = (suggestions: boolean) => diagnostics.filter((it) => (it.severity === "info") === suggestions).map((it, i) => (
    <Finding key={i} severity={it.severity} of={it.problem}>
      {it.problem.line && <button type="button" onClick={() => reveal(it)}>Line {it.problem.line}</button>}
    </Finding>
  ));
  const suggestions = list(true);
  return (
    <>
      <div ref={host} />
      <ul>{list(false)}</ul>
      {suggestions.length > 0 && <details><summary>Suggestions ({suggestions.length})</summary><ul>{suggestions}</ul></details>}
    </>
  );
}
