import { chromium } from "playwright-core";

const ARGUMENTS = [
  // Restricts the browser to loopback, whatever a page requests.
  "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
  // The console uses no WebGL, so it needs no emulated GPU.
  "--disable-gpu",
  "--disable-software-rasterizer",
  // A tab closes before the optimizing compilers pay off. Without them, axe takes a third less CPU time.
  "--js-flags=--no-turbofan --no-maglev --single-threaded-gc",
];

/** Starts Chromium for tests of behavior. Its settings are unsuitable for measuring speed. */
export const launch = (executablePath) => chromium.launch({ executablePath, args: ARGUMENTS });
