import { describe, expect, it } from "vitest";
import { layout, neighbor, NODE } from "../../src/diagram/layout";

const edge = (from: string, to: string) => ({ from, to });

describe.each([["small", 0], ["large", 600]])("a %s graph", (_, extra) => {
  const ids = ["c", "b", "a", "constructor", "__proto__", ...Array.from({ length: extra }, (_, i) => `extra ${i}`)];
  const edges = [edge("a", "b"), edge("b", "c"), edge("a", "c"), edge("constructor", "__proto__"), edge("__proto__", "constructor"), edge("__proto__", "__proto__")];
  const { centers, paths, width, height } = layout(ids, edges);

  it("has no overlapping or clipped nodes, despite cycles", () => {
    const all = [...centers.values()];
    expect(all).toHaveLength(ids.length);
    expect(all.filter((a) => all.some((b) => a !== b && Math.abs(a.x - b.x) < NODE.width && Math.abs(a.y - b.y) < NODE.height))).toEqual([]);
    expect(all.every(({ x, y }) => x + NODE.width / 2 <= width && y + NODE.height / 2 <= height)).toBe(true);
    expect(paths.join()).not.toContain("NaN");
  });

  it("is traversed along its edges with the arrow keys", () => {
    expect(neighbor(centers, edges, "a", "ArrowRight")).toBe("b");
    expect(neighbor(centers, edges, "c", "ArrowLeft")).toBe("b");
    expect(neighbor(centers, edges, "a", "ArrowLeft")).toBeUndefined();
  });
});
