import { useState } from "preact/hooks";
import { query } from "../api";
import type { Schemas } from "../model";
import { Trouble } from "../parts/say";
import { Table } from "../parts/table";
import { count, plain, rows } from "../text";
import { parseFileName, type Draft } from "./edits";
import { Finding } from "./finding";
import { post, useAction } from "./request";

type Result = Schemas["DraftPreview"];

export function Preview({ draft, sample }: { draft: Draft; sample: File }) {
  const [last, setLast] = useState<{ draft: Draft; result: Result } | null>(null);
  const { busy, error, run } = useAction();
  const preview = async () => {
    const path = query("drafts/preview", { herd: draft.herd, extension: parseFileName(sample.name).extension });
    setLast({ draft, result: await post<Result>(path, new Blob([JSON.stringify(draft), "\n", sample])) });
  };
  return (
    <div class="draft-stack">
      <div class="do"><button type="button" aria-disabled={busy} onClick={() => run(preview)}>{busy ? "Running…" : "Preview rows"}</button></div>
      {error && <Trouble problem={error} />}
      {/* Older rows could show a column that is personal now. */}
      {last && (last.draft === draft ? <Report result={last.result} /> : <p class="second">The draft has changed since the last preview.</p>)}
    </div>
  );
}

function Report({ result }: { result: Result }) {
  const { read, written, quarantined, filtered } = result.rows;
  return (
    <>
      {result.completed ? (
        <p role="status" class="draft-counts">
          {rows(read)} read: <span class="is-ok">{count(written)} written</span>,{" "}
          <span class={quarantined > 0 ? "is-wrong" : ""}>{count(quarantined)} rejected</span>, {count(filtered)} filtered
        </p>
      ) : <p role="alert" class="draft-counts is-wrong">A run on this file would publish no rows.</p>}
      {result.problems.length > 0 && <ul>{result.problems.map((it, i) => <Finding key={i} severity={result.completed ? "warning" : "error"} of={it} />)}</ul>}
      {result.rules.map((it, i) => <p key={i}><code>{plain(it.rule)}</code>: {rows(it.rows)} ({it.action})</p>)}
      {result.rejected.length > 0 && <Rejected letters={result.rejected} />}
      {result.outputs.map((it) => <Output key={it.sink} output={it} />)}
    </>
  );
}

function Rejected({ letters }: { letters: Result["rejected"] }) {
  return (
    <>
      <h3>First rejected rows</h3>
      <Table label="Rejected rows" head={<tr><th>Line</th><th>Rule</th><th>Expected</th><th>Actual</th></tr>}>
        {letters.flatMap((letter, i) => letter.violations.map((it, j) => (
          <tr key={`${i}.${j}`}>
            <td>{letter.line || ""}</td>
            <td>{plain(it.rule)}</td>
            <td>{plain(it.expected)}</td>
            <td class="is-wrong">{plain(it.actual ?? "no value")}</td>
          </tr>
        )))}
      </Table>
    </>
  );
}

function Output({ output: { sink, columns, hidden, rows: values } }: { output: Schemas["DraftOutput"] }) {
  const cell = (row: Record<string, string>, column: string) => {
    if (hidden.includes(column)) return <td key={column} class="is-waits">hidden</td>;
    return <td key={column}>{Object.hasOwn(row, column) && plain(row[column] ?? "")}</td>;
  };
  return (
    <>
      <h3>First rows written to “{plain(sink)}”</h3>
      <Table label={`Rows of ${sink}`} head={<tr>{columns.map((it) => <th key={it}>{plain(it)}</th>)}</tr>}>
        {values.map((row, i) => <tr key={i}>{columns.map((it) => cell(row, it))}</tr>)}
      </Table>
    </>
  );
}
