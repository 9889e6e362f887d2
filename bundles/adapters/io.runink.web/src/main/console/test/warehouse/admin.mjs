import assert from "node:assert/strict";
import { rootCertificates } from "node:tls";

const PLUGIN = "io.runink.connector.sftp";
const SECRET = "value-that-must-stay-encrypted";

/** Copies a bundled plugin to the home's repository, with a higher version. */
const OFFER_UPDATE = `mkdir -p .runink/repository
python3 - "$CHECKOUT"/distribution/assembly/target/runink/lib/plugins/${PLUGIN}.jar <<'END'
import re, sys, zipfile
with zipfile.ZipFile(sys.argv[1]) as old, zipfile.ZipFile(".runink/repository/update.jar", "w") as new:
    for name in old.namelist():
        content = old.read(name)
        if name == "META-INF/MANIFEST.MF":
            content = re.sub(rb"Bundle-Version: \\S+", b"Bundle-Version: 99.0.0", content)
        new.writestr(name, content)
END`;

const press = (scope, name) => scope.getByRole("button", { name, exact: true }).click();

async function confirm(scope, name) {
  await press(scope, name);
  await press(scope.locator(".deeds [role=group]"), name);
}

async function plugins(page, { inspect, warehouse }) {
  await warehouse.shell(OFFER_UPDATE);
  await page.goto("#/plugins");
  await page.getByText("update available").waitFor();
  await inspect(page, "admin-plugins");
  await page.getByRole("link", { name: PLUGIN }).click();
  const original = await page.locator("dd", { hasText: ", installed" }).innerText();
  // With any trusted certificate, the unsigned build is rejected.
  await warehouse.write(".runink/trust/signer.pem", rootCertificates[0]);
  await press(page, "Update to 99.0.0");
  await page.getByRole("alert").filter({ hasText: /sign.*RNK-PLUGIN/ }).waitFor();
  await warehouse.shell("rm .runink/trust/signer.pem");
  await press(page, "Update to 99.0.0");
  await page.getByText("99.0.0, installed").waitFor();
  await confirm(page, "Roll back");
  await page.getByText(original).waitFor();
  await inspect(page, "admin-plugin");
  await confirm(page, "Remove");
  await page.getByRole("row", { name: "99.0.0" }).getByRole("link", { name: PLUGIN }).click();
  await press(page, "Install");
  await page.getByText("99.0.0, installed").waitFor();

  await page.goto("#/admin/settings");
  const setting = page.getByRole("row", { name: "history-days" });
  for (const [value, shown] of [["", "0"], ["401", "401"]]) {
    await press(setting, "Edit");
    await setting.getByLabel("Value").fill(value);
    await press(setting, "Save setting");
    await setting.getByRole("cell", { name: shown, exact: true }).waitFor();
  }
  await inspect(page, "admin-settings");
}

async function policies(page, { inspect, warehouse }) {
  await page.goto("#/access");
  const shop = page.locator("section", { hasText: "Policy for shop" });
  const addRule = async () => {
    const file = shop.getByLabel("Policy file");
    await file.fill(`${await file.inputValue()}[[permit]]\nwho = ["group:audit"]\nwhat = ["auditor"]\n`);
    await press(shop, "Apply policy");
  };
  await press(shop, "Edit");
  await warehouse.write("concurrent.log", `${await warehouse.read("access/shop.policy")}[roles]\nextra = ["run.read"]\n`);
  await warehouse.shell("runi policy apply concurrent.log");
  await addRule();
  await shop.getByText("is now at revision '2'").waitFor();
  await shop.getByText("version 2").waitFor();
  assert.match(await shop.getByLabel("Policy file").inputValue(), /group:audit/);
  await inspect(page, "admin-policy-editor");
  await press(shop, "Cancel");
  await press(shop, "Edit");
  await addRule();
  await shop.getByRole("row", { name: "group:audit auditor" }).waitFor();

  await page.getByLabel("User").fill("new@example.com");
  await page.locator("select[name=herd]").selectOption("shop");
  await press(page, "Explain");
  await page.getByText("Denied: no rule permits it").waitFor();
  await page.getByLabel("Groups").fill("other, audit");
  await press(page, "Explain");
  await page.getByText(/Permitted: shop@3 permit \d: 'auditor' for 'group:audit'/).waitFor();

  await press(page, "Create");
  await page.getByLabel("Policy file").fill('herd = "dev"');
  await press(page, "Apply policy");
  await page.getByRole("heading", { name: "Policy for dev version 1" }).waitFor();
  await inspect(page, "admin-policies");
}

async function secrets(page, { inspect, warehouse }) {
  const url = `http://127.0.0.1:${warehouse.ports.mock}`;
  await page.route("**/api/v1/secrets/shop/*", (route) => route.continue({ headers: { ...route.request().headers(), "idempotency-key": crypto.randomUUID() } }));
  await page.goto("#/admin/secrets?herd=shop");
  await press(page, "Set a secret");
  await page.getByLabel("Name").fill("chat");
  await page.getByLabel("Value").fill(`${url}/${SECRET}`);
  await inspect(page, "admin-secrets");
  await press(page, "Save secret");
  await page.getByRole("row", { name: "chat 1" }).waitFor();

  await page.goto("#/admin/receivers");
  await press(page, "Add receiver");
  await page.getByLabel("Name", { exact: true }).fill("team-chat");
  await page.locator("input[list]").fill("shop/chat");
  await inspect(page, "admin-receivers");
  await press(page, "Save receiver");
  const receiver = page.getByRole("listitem").filter({ hasText: "team-chat" });
  await press(receiver, "Send test");
  await receiver.getByText("channel_is_archived").first().waitFor();
  assert.ok(!(await page.content()).includes(SECRET));
  assert.equal(await warehouse.shell(`grep -rlsF ${SECRET} .runink || true`), "");

  await page.goto("#/admin/secrets?herd=shop");
  await press(page.getByRole("row", { name: "chat 1" }), "Replace");
  await page.getByLabel("Value").fill(`${url}/on-call\n`);
  await press(page, "Save secret");
  await press(page, "Rotate encryption key");
  await page.getByText(/Encrypted \d+ secrets/).waitFor();

  await page.goto("#/admin/receivers");
  await press(receiver, "Edit");
  await page.getByRole("checkbox", { name: "late" }).check();
  await press(page, "Save receiver");
  await receiver.getByText("Late, in all herds").waitFor();
  await press(receiver, "Send test");
  await receiver.getByText("The test alert was delivered.").waitFor();
  await confirm(receiver, "Remove");
  await receiver.waitFor({ state: "detached" });

  await page.goto("#/admin/secrets?herd=shop");
  await confirm(page.getByRole("row", { name: "chat 2" }), "Delete");
  await page.getByRole("row", { name: "chat 2" }).waitFor({ state: "detached" });

  await page.goto("#/admin/keys");
  await confirm(page, "Rotate");
  await page.getByRole("cell", { name: "former", exact: true }).waitFor();
  await inspect(page, "admin-keys");
}

async function viewer(page, { inspect }) {
  await page.goto("#/admin/secrets?herd=shop");
  await page.getByText("requires the secret.read permission").waitFor();
  const status = await page.evaluate(async () => (await fetch("api/v1/secrets/shop/database", { method: "PUT", body: '{"value":"x"}' })).status);
  assert.equal(status, 403);
  await page.goto("#/admin/receivers");
  await page.getByText("Managing receivers requires").waitFor();
  await page.getByRole("listitem").filter({ hasText: "on-call" }).getByText("Delivered").waitFor();
  await page.goto("#/admin/connections");
  await page.getByText("postgres://").first().waitFor();
  await inspect(page, "admin-connections");
  await page.goto("#/cluster/local");
  await page.getByText("not part of a cluster").waitFor();
  await inspect(page, "admin-node");
}

async function decisions(page, { inspect }) {
  await page.goto("#/admin/decisions");
  await page.getByText("administrator for administrator@example.com").first().waitFor();
  assert.equal(await page.getByRole("row", { name: "platform" }).count(), 0);
  await page.getByLabel("Action").selectOption("secret.write");
  await page.getByRole("row", { name: "policy.write" }).first().waitFor({ state: "detached" });
  await inspect(page, "admin-decisions");
  await page.getByLabel("Denied only").check();
  await page.locator("tbody tr:only-child", { hasText: "No rule permitted it." }).waitFor();
  await page.getByLabel("User").fill("administrator@example.com");
  await page.keyboard.press("Enter");
  await page.getByText("No decisions match.").waitFor();
}

export default async function ({ test, ...tools }) {
  await test("a plugin is updated, rolled back, removed and installed", "administrator", (page) => plugins(page, tools));
  await test("a policy is edited without losing a concurrent change, and explained", "administrator", (page) => policies(page, tools));
  await test("a secret reaches its receiver, and no file in plain text", "administrator", (page) => secrets(page, tools));
  await test("a viewer sees deliveries and connections, and cannot set a secret", "viewer", (page) => viewer(page, tools));
  await test("the decision log is filtered and explained", "administrator", (page) => decisions(page, tools));
}
