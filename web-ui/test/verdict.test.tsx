import { act } from "react";
import { createRoot } from "react-dom/client";
import { describe, expect, it } from "vitest";
import { Refused } from "../src/api/http";
import type { Subject } from "../src/api/schemas";
import { Verdict } from "../src/pages/schemas/Verdict";

globalThis.IS_REACT_ACT_ENVIRONMENT = true;

const SUBJECT: Subject = {
  name: "orders-value",
  versions: [{ subject: "orders-value", version: 1, id: 1, schema: '"int"' }],
  compatibility: "BACKWARD",
  hasOwnCompatibility: false,
  mode: "READWRITE",
};

function shown(verdict: Partial<Parameters<typeof Verdict>[0]>): HTMLElement {
  const place = document.createElement("div");
  const root = createRoot(place);
  act(() =>
    root.render(
      <Verdict
        subject={SUBJECT}
        known={null}
        isEmpty={false}
        isPending={false}
        error={null}
        objections={undefined}
        {...verdict}
      />,
    ),
  );
  return place;
}

describe("the check of a schema", () => {
  it("has the reasons for people, as text", () => {
    const place = shown({
      objections: [
        "the reader lacks <b>total</b>",
        "oldSchemaVersion: 3",
        "oldSchema: '\"int\"'",
        "compatibility: 'BACKWARD'",
      ],
    });
    expect([...place.querySelectorAll("li")].map((reason) => reason.textContent)).toEqual([
      "the reader lacks <b>total</b>",
    ]);
    expect(place.textContent).toContain("incompatible with version 3");
    expect(place.querySelector("b")).toBeNull();
  });

  it("tells a text that is no schema from a right that is missing", () => {
    const refused = (status: number) => shown({ error: new Refused({ title: "", status, detail: "why" }) }).textContent;
    expect(refused(422)).toContain("This is not a valid schema");
    expect(refused(403)).toContain("could not be checked");
  });

  it("says that nothing was changed, and that nothing can be", () => {
    expect(shown({ known: 1 }).textContent).toContain("This is version 1");
    expect(shown({ subject: { ...SUBJECT, mode: "READONLY" } }).textContent).toContain("mode is READONLY");
  });
});
