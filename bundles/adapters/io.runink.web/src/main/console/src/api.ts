import { batch, signal, type Signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { Schemas } from "./model";

/** A problem of the API, or one that the console reports in the same form. */
export type Problem = Pick<Schemas["ApiProblem"], "status" | "detail"> & Partial<Schemas["ApiProblem"]>;

/** The state of an API resource. The last response is retained until a newer one arrives. */
export interface Answer<T> {
  readonly data?: T;
  readonly problem?: Problem;
  /** When the data was received. If there is also a problem, the data is stale since then. */
  readonly at?: number;
}

interface Entry {
  readonly answer: Signal<Answer<unknown>>;
  readers: number;
  /** The number of readers that need updates. */
  followers: number;
  asking: boolean;
  again: boolean;
  tag: string | null;
  /** Until this time, only the user's own actions trigger a refetch. */
  rests: number;
  planned: boolean;
  /** Whether the resource was last requested as immutable. An earlier response may predate its final state. */
  final: boolean;
}

const BASE = "./api/v1/";
/** The number of unused responses to cache, so that back navigation is instant. */
const KEPT = 200;
const entries = new Map<string, Entry>();

/**
 * Sends a request, and throws if it fails.
 *
 * @param tag for a read, the ETag of the cached response; for a change, the ETag to replace, or `*` to create
 */
export async function call(method: string, path: string, body?: unknown, tag?: string | null): Promise<Response> {
  const headers: Record<string, string> = { accept: "application/json" };
  if (body !== undefined) headers["content-type"] = body instanceof Blob ? body.type || "application/octet-stream" : "application/json";
  if (tag) headers[method === "GET" || tag === "*" ? "if-none-match" : "if-match"] = tag;
  const response = await fetch(BASE + path, { method, headers, ...(body === undefined ? {} : { body: body instanceof Blob ? body : JSON.stringify(body) }) });
  if (response.ok || response.status === 304) return response;
  const problem = await told(response);
  if (problem.status === 401 && problem.signIn) signIn(problem.signIn);
  throw new Refused(problem);
}

export class Refused extends Error {
  constructor(readonly problem: Problem) {
    super(problem.detail);
  }
}

async function told(response: Response): Promise<Problem> {
  const said = (await response.json().catch(() => null)) as Partial<Problem> | null;
  return { detail: `The server returned status ${response.status} with no details.`, ...said, status: response.status };
}

export function problem(error: unknown): Problem {
  if (error instanceof Refused) return error.problem;
  return { status: 0, detail: "The server is not responding.", remedy: "The console retries automatically. For details, run `runi server status` on the server" };
}

let signingOut = false;

/**
 * Suspends redirects to the sign-in page while the browser navigates to the sign-out URL. Requests fail as soon as the
 * session ends; a redirect would cancel the navigation before it reaches the provider, which would sign the user back in.
 */
export function beginSignOut(): void {
  signingOut = true;
  // The back button can restore this page from the browser's cache.
  addEventListener("pageshow", () => (signingOut = false), { once: true });
}

/** Redirects to the sign-in page, which returns to the current view. */
function signIn(path: string): void {
  if (signingOut) return;
  const link = new URL(path, document.baseURI);
  // Same origin only: a bug elsewhere must not redirect users to another site.
  if (link.origin !== location.origin) return;
  link.searchParams.set("to", `./${location.hash}`);
  location.assign(link);
}

function entry(path: string): Entry {
  let found = entries.get(path);
  if (!found) {
    if (entries.size >= KEPT) {
      for (const [key, old] of entries) if (old.readers === 0) entries.delete(key);
    }
    found = { answer: signal({}), readers: 0, followers: 0, asking: false, again: false, tag: null, rests: 0, planned: false, final: false };
    entries.set(path, found);
  }
  return found;
}

const came = new Map<Signal<Answer<unknown>>, Answer<unknown>>();

/** Batches responses, which arrive in bursts, so that the page renders once per frame. */
function tell(answer: Signal<Answer<unknown>>, value: Answer<unknown>): void {
  came.set(answer, value);
  if (came.size > 1) return;
  const all = () => {
    const now = [...came];
    came.clear();
    batch(() => now.forEach(([to, said]) => (to.value = said)));
  };
  // A hidden page gets no animation frames.
  if (document.hidden) setTimeout(all);
  else requestAnimationFrame(all);
}

/**
 * The limit on concurrent requests. Browsers open six connections to an HTTP/1.1 server, and over HTTP/2 a page with
 * many components must not exhaust the caller's rate limit.
 */
const TOGETHER = 5;
/** The delay after status 429; the server's rate limit is per second. */
const PAUSE = 1_100;
const TRIES = 4;
const waiting: (() => void)[] = [];
let open = 0;

async function get(path: string, tag: string | null): Promise<Response> {
  if (open >= TOGETHER) await new Promise<void>((next) => waiting.push(next));
  else open++;
  try {
    for (let tries = 1; ; tries++) {
      try {
        return await call("GET", path, undefined, tag);
      } catch (error) {
        if (tries === TRIES || !(error instanceof Refused) || error.problem.status !== 429) throw error;
        await new Promise((next) => setTimeout(next, PAUSE));
      }
    }
  } finally {
    const next = waiting.shift();
    if (next) next();
    else open--;
  }
}

/** Limits server load: after a fetch, changes trigger no refetch for this multiple of its duration. */
const SHARE = 4;

async function ask(path: string, it: Entry): Promise<void> {
  if (it.asking) {
    it.again = true;
    return;
  }
  it.asking = true;
  const began = Date.now();
  try {
    const response = await get(path, it.answer.value.data === undefined ? null : it.tag);
    if (response.status !== 304) {
      it.tag = response.headers.get("etag");
      tell(it.answer, { data: await response.json(), at: Date.now() });
    } else if (it.answer.value.problem) {
      tell(it.answer, { data: it.answer.value.data, at: Date.now() });
    }
  } catch (error) {
    tell(it.answer, { ...it.answer.value, problem: problem(error) });
  } finally {
    it.asking = false;
    it.rests = Date.now() + SHARE * (Date.now() - began);
  }
  if (it.again) {
    it.again = false;
    await ask(path, it);
  }
}

/** Refetches all displayed resources after an action of the user. */
export function refresh(): void {
  for (const [path, it] of entries) {
    if (it.followers > 0) void ask(path, it);
  }
}

/** Refetches after other users' changes, which may be continuous. Slow resources are fetched less often. */
export function follow(): void {
  for (const [path, it] of entries) {
    if (it.followers === 0 || it.planned) continue;
    it.planned = true;
    setTimeout(() => {
      it.planned = false;
      if (it.followers > 0) void ask(path, it);
    }, Math.max(0, it.rests - Date.now()));
  }
}

/** Refetches the paths with this prefix, even if they were read as final. */
export function again(start: string): void {
  for (const [path, it] of entries) {
    if (it.readers > 0 && path.startsWith(start)) void ask(path, it);
  }
}

/** Subscribes to a path and returns the function that unsubscribes. */
function read(path: string, final: boolean): () => void {
  const it = entry(path);
  const follows = final ? 0 : 1;
  it.readers++;
  it.followers += follows;
  if (!final || !it.final || it.answer.value.data === undefined) void ask(path, it);
  it.final = final;
  return () => {
    it.readers--;
    it.followers -= follows;
  };
}

/**
 * Fetches an API path and keeps it up to date while it is displayed.
 *
 * @param path the path, or null to fetch nothing yet
 * @param final whether the response is immutable, such as a DAG by its digest
 */
export function useAnswer<T>(path: string | null, final = false): Answer<T> {
  useEffect(() => {
    if (path === null) return;
    return read(path, final);
  }, [path, final]);
  return path === null ? {} : (entry(path).answer.value as Answer<T>);
}

const POLL = 2_000;

/** Refetches a displayed path regularly, for data whose changes the server does not announce. */
export function usePolling(path: string | null, active: boolean): void {
  useEffect(() => {
    if (path === null || !active) return;
    const timer = setInterval(() => {
      if (!document.hidden) void ask(path, entry(path));
    }, POLL);
    return () => clearInterval(timer);
  }, [path, active]);
}

/** Fetches several paths, and returns their responses in the same order. */
export function useAnswers<T>(paths: readonly string[], final = false): Answer<T>[] {
  const key = paths.join("\n");
  useEffect(() => {
    const ends = paths.map((path) => read(path, final));
    return () => ends.forEach((end) => end());
  }, [key, final]);
  return paths.map((path) => entry(path).answer.value as Answer<T>);
}

export function query(path: string, settings: Readonly<Record<string, string | number | null | undefined>>): string {
  const all = new URLSearchParams();
  for (const [key, value] of Object.entries(settings)) if (value != null && value !== "") all.set(key, String(value));
  const text = all.toString();
  return text ? `${path}?${text}` : path;
}
