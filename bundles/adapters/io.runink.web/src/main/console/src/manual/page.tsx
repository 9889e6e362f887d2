import "./manual.css";
import { Lexer, type Token } from "marked";
import { useEffect, useRef, useState } from "preact/hooks";
import { address, to } from "../address";
import { problem, type Answer, type Problem } from "../api";
import { Head } from "../parts/frame";
import { Read } from "../parts/say";
import { CONTENTS, fileOf } from "./links";
import { render } from "./markdown";

interface Page {
  readonly file: string;
  readonly title: string;
  readonly body: readonly Token[];
}

const MISSING: Problem = { status: 404, detail: "The manual has no such page.", remedy: "For an error of a third-party plugin, see that plugin's documentation" };

async function load(file: string | null): Promise<Answer<Page>> {
  if (file === null) return { problem: MISSING };
  const response = await fetch(`./manual/${file}`);
  if (!response.ok) return { problem: response.status === 404 ? MISSING : problem(null) };
  const [heading, ...body] = Lexer.lex(await response.text());
  return { data: { file, title: heading?.raw.replace(/[#`]/g, "").trim() ?? "", body } };
}

/** Shows a page of the manual of the server's version. */
export function ManualPage({ path }: { path: readonly string[] }) {
  const file = fileOf(path.slice(1));
  const [page, setPage] = useState<Answer<Page>>({});
  useEffect(() => void load(file).then(setPage, (error: unknown) => setPage({ problem: problem(error) })), [file]);
  return (
    <div class="manual">
      <Head title={page.data?.title ?? "Manual"} facts={file !== CONTENTS && <a href={to(["manual"])}>All pages</a>} />
      <Read answer={page}>{(it) => <Article page={it} />}</Read>
    </div>
  );
}

function Article({ page }: { page: Page }) {
  const article = useRef<HTMLElement>(null);
  const section = address.value.query.get("section");
  useEffect(() => {
    if (section === null) return;
    const find = (operator: string) => article.current?.querySelector<HTMLElement>(`[data-anchor${operator}"${CSS.escape(section)}"]`);
    // An error code is only the start of its heading.
    const heading = find("=") ?? find("^=");
    heading?.focus();
    heading?.scrollIntoView();
  }, [page, section]);
  return <article ref={article}>{render(page.body, page.file)}</article>;
}
