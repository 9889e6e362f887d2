import { follow } from "./api";

/**
 * Keeps the displayed data up to date through the server's change stream, and by polling if a proxy blocks streams. A
 * hidden tab closes its stream, because browsers open only six connections to an HTTP/1.1 server.
 */
const PAUSE = 5_000;
/** Changes arrive in bursts; one refetch covers a whole burst. */
const BURST = 400;
/** The server sends a heartbeat every 15 s; two missed ones mean that the stream is blocked. */
const MUTE = 35_000;

let stream: EventSource | null = null;
let heard = 0;
let planned = 0;

function changed(): void {
  heard = Date.now();
  if (planned === 0) {
    planned = window.setTimeout(() => {
      planned = 0;
      follow();
    }, BURST);
  }
}

function open(): void {
  if (stream || document.hidden) return;
  stream = new EventSource("./api/v1/changes");
  stream.onopen = () => (heard = Date.now());
  stream.onmessage = changed;
  stream.addEventListener("change", changed);
  stream.addEventListener("bookmark", () => (heard = Date.now()));
}

function close(): void {
  stream?.close();
  stream = null;
}

export function live(): void {
  open();
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) return close();
    open();
    follow();
  });
  setInterval(() => {
    if (document.hidden) return;
    const streams = stream?.readyState === EventSource.OPEN && Date.now() - heard < MUTE;
    if (streams) return;
    follow();
    // The stream was rejected, for example by the stream limit, so try again.
    if (stream?.readyState === EventSource.CLOSED) close();
    open();
  }, PAUSE);
}
