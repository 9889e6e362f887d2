import tseslint from "typescript-eslint";

export default tseslint.config(
  { ignores: ["src/openapi.d.ts"] },
  ...tseslint.configs.strictTypeChecked,
  {
    languageOptions: { parserOptions: { projectService: true, tsconfigRootDir: import.meta.dirname } },
    rules: {
      "@typescript-eslint/restrict-template-expressions": ["error", { allowNumber: true }],
      "@typescript-eslint/no-confusing-void-expression": "off",
      "max-lines": ["error", 400],
      "no-restricted-properties": [
        "error",
        { property: "innerHTML", message: "Text of users stays text." },
        { property: "outerHTML", message: "Text of users stays text." },
      ],
      "no-restricted-syntax": [
        "error",
        { selector: "JSXAttribute[name.name='dangerouslySetInnerHTML']", message: "Text of users stays text." },
        { selector: "JSXAttribute[name.name='style']", message: "The content policy forbids style attributes: use a class, or attributes of SVG." },
      ],
    },
  },
  { files: ["test/**/*.mjs"], ...tseslint.configs.disableTypeChecked },
  {
    // It shows that the generated types need no casts.
    files: ["test/client.ts"],
    rules: { "@typescript-eslint/consistent-type-assertions": ["error", { assertionStyle: "never" }] },
  },
);
