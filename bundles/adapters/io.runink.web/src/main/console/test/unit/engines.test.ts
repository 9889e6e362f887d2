import { describe, expect, it } from "vitest";
import { adding, complete, fault, removing, typed, verdict } from "../../src/engines";
import type { Engine } from "../../src/model";

const BIG: Engine = { name: "big", address: "spark://there:7077", staging: "/shared", software: "", parts: 0, herds: [], revision: "" };
const WANTED = { name: "big", address: "spark://there:7077", staging: "/mnt/shared", parts: "" };

describe("engines", () => {
  it("say how much of a pipeline moves", () => {
    const here = { nodes: ["out", "dlq"] };
    expect(verdict([{ nodes: ["orders"], engine: { name: "big", uri: BIG.address, staging: BIG.staging, home: "", parts: 0 } }, here])).toBe("1 of 3 steps runs on the engine, in parallel parts");
    expect(verdict([here])).toBe("0 of 2 steps run on the engine, in parallel parts");
  });

  it("are saved only as a whole, and say what is wrong before", () => {
    expect(complete(WANTED)).toBe(true);
    expect(complete({ ...WANTED, staging: "" })).toBe(false);
    expect(fault({ ...WANTED, name: "Big" })).toMatch(/^“Big” is not a valid name/);
    expect(fault({ ...WANTED, address: "there:7077" })).toMatch(/^“there:7077” is not a valid address/);
    expect(fault({ ...WANTED, staging: "shared" })).toMatch(/not an absolute path/);
    expect(fault({ ...WANTED, address: "yarn:client", staging: "s3://{lake}/staging" })).toBeNull();
    expect(fault({ ...WANTED, parts: "many" })).toMatch(/not a valid number of parts/);
  });

  it("are the command that a terminal takes", () => {
    expect(typed({ ...WANTED, parts: "16" }).join(" ")).toBe("runi engine add big spark://there:7077 --staging /mnt/shared --parts 16");
    expect(adding(WANTED, () => "")).toMatchObject({ method: "PUT", path: "engines/big", body: { address: "spark://there:7077", staging: "/mnt/shared", parts: "" } });
  });

  it("ask before deployments lose one", () => {
    expect(removing(BIG, 0, () => "").ask).toMatch(/Active runs will continue/);
    expect(removing(BIG, 2, () => "").ask).toBe("Remove this engine? 2 deployments will no longer start runs.");
  });
});
