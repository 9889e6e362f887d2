import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Answer, Problem } from "../api";
import { errorEntry } from "../manual/links";
import { capital, plain } from "../text";
import { moment } from "../time";
import { Mark } from "./marks";

/** Renders a message in place of data: why it is missing, what failed, and the remedy. */

export function Trouble({ problem, title }: { problem: Problem; title?: string }) {
  return (
    <section class="say wrong" role="alert">
      <h2 class="state wrong">
        <Mark shape="failed" />
        {title ?? plain(problem.detail)}
      </h2>
      {title && <p>{plain(problem.detail)}</p>}
      {problem.remedy && <p>{capital(plain(problem.remedy))}.</p>}
      {problem.code && <p><ErrorCode code={problem.code} /></p>}
    </section>
  );
}

const CODE = /(RNK-[A-Z0-9]+-\d{3})/;

/** Links an error code to its entry in the manual. */
export function ErrorCode({ code }: { code: string }) {
  return CODE.exec(code)?.[0] === code ? <a class="code" href={errorEntry(code)}>{code}</a> : <span class="code">{plain(code)}</span>;
}

/** Renders a message as text, with links for the error codes in it. */
export function Message({ text }: { text: string }) {
  return <>{text.split(CODE).map((part, i) => (i % 2 === 1 ? <ErrorCode key={i} code={part} /> : plain(part)))}</>;
}

/** Renders nothing for 300 ms, and then a thin progress line. */
export function Waiting() {
  const [slow, setSlow] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSlow(true), 300);
    return () => clearTimeout(timer);
  }, []);
  return (
    <div class="load" role="status">
      {slow && (
        <>
          <svg aria-hidden="true"><rect class="f-line" width="100%" height="2" /><rect class="f-accent" width="30%" height="2" /></svg>
          <span>Loading…</span>
        </>
      )}
    </div>
  );
}

/** Renders a response once it arrives. If the server stops responding, stale data remains visible with its time. */
export function Read<T>({ answer, children }: { answer: Answer<T>; children: (data: T) => ComponentChildren }) {
  if (answer.data === undefined) return answer.problem ? <Trouble problem={answer.problem} /> : <Waiting />;
  return (
    <>
      {answer.problem && (
        <p class="old" role="status">
          {plain(answer.problem.detail)} Showing data as of {moment(answer.at ?? 0)}.
        </p>
      )}
      {children(answer.data)}
    </>
  );
}

export function None({ children }: { children: ComponentChildren }) {
  return <p class="none">{children}</p>;
}
