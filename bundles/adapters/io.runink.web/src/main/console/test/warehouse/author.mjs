import assert from "node:assert/strict";
import { until } from "./fixture.mjs";

const csv = (name, ...rows) => ({ name, mimeType: "text/csv", buffer: Buffer.from(["id,email,handle,seats,plan", ...rows, ""].join("\n")) });
const FIRST = csv("Signups 2026-03-01.csv", "1,a@example.org,handle-a,3,<b>team</b>", "2,b@example.org,handle-b,-1,free", "3,c@example.org,handle-c,12,team");
const SECOND = csv("Signups 2026-03-02.csv", "4,d@example.org,handle-d,2,free");

export default async function ({ test, inspect, warehouse }) {
  await test("a viewer learns which permission authoring requires", "viewer", async (page) => {
    await page.goto("#/new");
    await page.getByText("requires the contract.write permission").waitFor();
  });

  await test("a CSV file becomes a scheduled pipeline that receives the next file", "engineer", async (page) => {
    const click = (name) => page.getByRole("button", { name, exact: true }).click();
    await page.goto("#/new");
    await page.getByLabel("Sample file").setInputFiles(FIRST);
    await inspect(page, "new");
    await click("Infer the contract");
    await page.getByText("1 personal column: email").waitFor();
    await page.getByLabel("handle is personal").click();
    await page.getByText("2 personal columns: email, handle").waitFor();

    await page.locator(".cm-line", { hasText: "Long seats" }).click();
    await page.keyboard.press("Home");
    await page.keyboard.type("@Greater");
    await page.locator(".cm-lintRange-error").first().waitFor();
    await page.getByRole("option", { name: "GreaterThan", exact: true }).click();
    await page.keyboard.type('("0") ');
    await page.getByLabel("Time in UTC").fill(`${String((new Date().getUTCHours() + 12) % 24).padStart(2, "0")}:30`);
    await page.getByText("The draft compiles").waitFor();

    await click("Preview rows");
    await page.getByText("3 rows read: 2 written, 1 rejected").waitFor();
    await page.getByRole("cell", { name: "<b>team</b>" }).waitFor();
    assert.doesNotMatch(await page.locator("main").innerText(), /@example\.org|handle-/);
    await click("Review deployment");
    await page.getByText(/runs every day at \d\d:30 in UTC/).waitFor();
    const [download] = await Promise.all([page.waitForEvent("download"), click("Download workspace")]);
    assert.equal(download.suggestedFilename(), "signups.zip");
    assert.equal(await download.failure(), null);
    await inspect(page, "draft");

    await click("Deploy signups");
    await page.getByRole("link", { name: "Open the deployment" }).click();
    await page.getByLabel("Next file").setInputFiles(SECOND);
    await click("Upload");
    await page.getByText("Stored as").waitFor();
    await page.getByText("Input files (2)").click();
    await page.getByLabel("Next file").setInputFiles({ ...SECOND, buffer: Buffer.from("foo;bar\n1;2") });
    await click("Upload");
    await page.getByText("Input files (3)").waitFor();
    const newest = page.getByRole("list", { name: "Input files" }).getByRole("listitem").first();
    await newest.getByRole("button", { name: "Delete" }).click();
    await inspect(page, "next-file");
    await newest.getByRole("group").getByRole("button", { name: "Delete" }).click();
    await page.getByText("Input files (2)").waitFor();

    assert.ok((await page.request.post("api/v1/deployments/signups/run", { data: { herd: "shop" } })).ok());
    const run = await until("the run has ended", async () => (await warehouse.get("runs?deployment=signups")).runs.find((it) => ["completed", "failed"].includes(it.status)));
    assert.deepEqual(run.rows, { read: 4, written: 3, quarantined: 1, filtered: 0 });
    assert.match(await warehouse.shell("cat herds/shop/out/signups/*.csv"), /^4,\*\*\*,\*\*\*,2,free/m);
  });
}
