import { describe, expect, it } from "vitest";
import type { ClusterNode, Slice } from "../../src/model";
import { condition, headline, occupation, offers, working } from "../../src/nodes";

function node(status: string, runs: string[] = [], others = 0): ClusterNode {
  const room = { memoryBytes: 1024, memoryUsed: 0, cpuMillis: 8000, cpuUsed: 0 };
  return { committed: 0, name: "n2", address: "10.0.0.2:7411", role: "worker", status, since: null, until: null, runs, others, ...room, labels: {}, isolation: [], folders: [] };
}

describe("nodes", () => {
  it("begin with what is wrong, then with what somebody took out of service", () => {
    expect(headline([node("ready"), node("ready")])).toBe("2 nodes, ready");
    expect(headline([node("")])).toBe("1 node, ready");
    expect(headline([node("ready"), node("draining")])).toBe("1 of 2 nodes is draining");
    expect(headline([node("lost"), node("draining"), node("lost")])).toBe("2 of 3 nodes are lost");
  });

  it("count runs that one may not see", () => {
    expect(working(node("ready", ["r1"], 2))).toBe(3);
  });

  it("count slices of the warm pool apart from those at work", () => {
    const slices = (...states: Slice["state"][]) => states.map((state) => ({ state }));
    expect(occupation(slices("PARKED", "WORKING", "STARTING"))).toBe("1 active slice, 2 idle");
    expect(occupation(slices())).toBe("0 active slices");
  });

  it("offer what their state allows", () => {
    expect(["ready", "draining", "lost", ""].map((it) => offers(node(it)).map(({ path }) => path))).toEqual([["nodes/n2/drain"], ["nodes/n2/resume"], ["nodes/n2/forget"], []]);
    expect(condition(node(""))).toBeNull();
  });

  it("ask before runs are moved, not before an empty node drains", () => {
    expect(offers(node("ready"))[0]?.ask).toBeUndefined();
    expect(offers(node("ready", ["r1"], 1))[0]?.ask).toMatch(/^2 runs can continue/);
  });
});
