/** Stubs the browser APIs that modules use on load: location, events and storage. */

const page = new EventTarget();
const kept = new Map<string, string>();
let hash = "";

const place = {
  get hash() {
    return hash;
  },
  set hash(value: string) {
    hash = value.startsWith("#") ? value : `#${value}`;
    page.dispatchEvent(new Event("hashchange"));
  },
};

Object.assign(globalThis, {
  location: place,
  history: { replaceState: (_state: unknown, _title: string, url: string) => void (hash = url) },
  addEventListener: page.addEventListener.bind(page),
});
// Newer Node versions have built-in storage, which requires a file.
Object.defineProperty(globalThis, "localStorage", {
  value: { getItem: (key: string) => kept.get(key) ?? null, setItem: (key: string, value: string) => void kept.set(key, value) },
});
