import { describe, expect, it } from "vitest";
import { withFieldNames } from "../src/api/fieldNames";
import { keyedSender } from "../src/api/idempotency";
import { numberIn } from "../src/format/numbers";

describe("an idempotency key", () => {
  it("is repeated until the request succeeds, and differs between requests", async () => {
    const keyed = keyedSender();
    const keys: (string | undefined)[] = [];
    const send = (request: string, isLost: boolean) =>
      keyed(request, (header) => {
        keys.push(header["Idempotency-Key"]);
        return isLost ? Promise.reject(new Error("no response")) : Promise.resolve();
      });
    await expect(send("a", true)).rejects.toThrow("no response");
    await send("b", false);
    await send("a", false);
    await send("a", false);
    expect(keys[2]).toBe(keys[0]);
    expect(new Set(keys).size).toBe(3);
  });
});

describe("a message of the server", () => {
  const shown = (detail: string) => withFieldNames({ title: "", status: 400, detail }, { date_order: "Dates" }).detail;

  it("names the page's field", () => expect(shown("Set date_order.")).toBe("Set “Dates”."));

  it.each(['Column "date_order" is empty', "Topic shop.date_order is full", "constructor"])("keeps %s", (detail) =>
    expect(shown(detail)).toBe(detail),
  );
});

it.each([
  ["3", 3],
  ["", null],
  ["0", null],
  ["4", null],
  ["1.5", null],
])("a number field from 1 to 3 reads %j as %s", (text, number) => expect(numberIn(text, 1, 3)).toBe(number));
