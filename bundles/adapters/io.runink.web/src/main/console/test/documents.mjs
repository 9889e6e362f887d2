// Type-checks real responses against the types that are generated from the OpenAPI document.
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";

const FOLDER = join(dirname(fileURLToPath(import.meta.url)), "..");

/** Returns the compiler's errors for pairs of a schema name and a response. */
export function misfits(documents) {
  const place = join(FOLDER, "documents.ts");
  const text = `import type { Schemas } from "./src/model";\n${documents
    .map(([name, document], i) => `export const response${i}: Schemas["${name}"] = ${JSON.stringify(document)};`)
    .join("\n")}`;
  const { config } = ts.readConfigFile(join(FOLDER, "tsconfig.json"), ts.sys.readFile);
  const { options } = ts.parseJsonConfigFileContent({ ...config, files: [], include: [] }, ts.sys, FOLDER);
  const host = ts.createCompilerHost(options);
  const read = host.getSourceFile.bind(host);
  host.getSourceFile = (name, ...others) => (name === place ? ts.createSourceFile(name, text, ts.ScriptTarget.ES2022) : read(name, ...others));
  host.fileExists = (name) => name === place || ts.sys.fileExists(name);
  const program = ts.createProgram([place], { ...options, types: [] }, host);
  return ts.getPreEmitDiagnostics(program).map((it) => ts.flattenDiagnosticMessageText(it.messageText, "\n"));
}
