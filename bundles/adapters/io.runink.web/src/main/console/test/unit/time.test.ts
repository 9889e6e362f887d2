import { beforeEach, describe, expect, it } from "vitest";
import { choose, clock, day, moment, offer, seconds, zone, zones } from "../../src/time";

const AT = Date.parse("2026-12-20T23:30:05Z");
const HOUR = 3_600_000;

describe("times", () => {
  beforeEach(() => choose("UTC"));

  it("are all of the chosen zone", () => {
    expect([clock(AT), seconds(AT), day(AT)]).toEqual(["23:30", "23:30:05", "Sunday 20 December"]);
    choose("Europe/Paris");
    expect([clock(AT), day(AT)]).toEqual(["00:30", "Monday 21 December"]);
  });

  it("have a day unless it is today, and a year if that is far", () => {
    expect(moment(AT, AT + 60_000)).toBe("23:30");
    expect(moment(AT, AT + HOUR)).toBe("20 Dec 23:30");
    expect(moment(AT, AT + 24 * HOUR)).toBe("20 Dec 23:30");
    expect(moment(AT, AT + 400 * 24 * HOUR)).toBe("20 Dec 2026 23:30");
  });

  it("are today by the chosen zone, not by the machine's", () => {
    choose("Europe/Paris");
    expect(moment(AT, AT + HOUR)).toBe("00:30");
  });

  it("offer the zones of schedules, but none that there is not", () => {
    offer("Asia/Tokyo");
    offer("Mars/Olympus");
    expect(zones.value).toContain("Asia/Tokyo");
    expect(zones.value).not.toContain("Mars/Olympus");
    expect(zone.value).toBe("UTC");
  });
});
