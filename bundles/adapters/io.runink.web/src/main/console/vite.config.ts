import { defineConfig } from "vitest/config";

/** The API server for `npm run dev`: the URL that `runi server start --http` prints. */
const server = process.env["RUNINK_SERVER"] ?? "http://127.0.0.1:7400";

export default defineConfig({
  // All URLs are relative, so that the console works under any proxy path.
  base: "./",
  build: {
    outDir: "../resources/io/runink/web/console",
    emptyOutDir: true,
    target: "es2022",
    // Inlining small files as data: URLs would require a looser content security policy.
    assetsInlineLimit: 0,
    modulePreload: false,
  },
  test: {
    include: ["test/unit/*.test.ts"],
    setupFiles: ["test/unit/browser.ts"],
    // Written next to the Surefire reports, so that test counts include them.
    reporters: ["default", ["junit", { outputFile: "../../../target/surefire-reports/TEST-console.xml", suiteName: "console" }]],
  },
  server: {
    proxy: { "/api": server, "/manual": server, "/sign-in": server },
  },
});
