import { expect, test } from "vitest";
import { explanation, toToml } from "../../src/admin/policy";
import { updateFor } from "../../src/admin/versions";

const policy = {
  herd: "shop",
  roles: { "night shift": ["run.start"] },
  rules: [
    { permits: false, who: ["*"], what: ["secret.write"], when: 'on == "a\\b"\n' },
    { permits: true, who: ["group:data"], what: ["viewer"], when: "" },
  ],
};

test("a policy file quotes role names and conditions", () => {
  expect(toToml(policy)).toBe(String.raw`herd = "shop"

[roles]
"night shift" = ["run.start"]

[[forbid]]
who = ["*"]
what = ["secret.write"]
when = "on == \"a\\b\"\n"

[[permit]]
who = ["group:data"]
what = ["viewer"]
`);
});

test("a decision quotes a rule only from the version that decided", () => {
  const explain = (why: string) => explanation({ why, permitted: true }, [{ version: 2, policy }]);
  expect(explain("shop@2 permit 1")).toBe("Rule permit 1 for shop (version 2): viewer for group:data.");
  expect(explain("shop@1 permit 1")).toBe("Rule permit 1 for shop (version 1). The policy has changed since.");
  expect(explain("*@2 permit 1")).toContain("not visible to you");
  expect(explanation({ why: "RNK-BARN-001", permitted: false }, [])).toBe("Rejected with RNK-BARN-001.");
});

test.each([
  ["1.9.0", "1.10.0", true],
  ["1.10.0", "1.9.0", false],
  ["1.0.0", "1.0.0", false],
  ["1.0.0.mysql", "1.0.0", false],
  ["1.0.0", "1.0.0.b", true],
])("with %s installed, %s is an update: %s", (installed, version, expected) => {
  const builds = [{ name: "other", version: "9.0.0" }, { name: "a", version }];
  expect(updateFor({ name: "a", version: installed }, builds)).toBe(expected ? builds[1] : undefined);
});
