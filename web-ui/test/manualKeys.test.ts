// @vitest-environment happy-dom
import { beforeAll, expect, test } from "vitest";

beforeAll(async () => {
  document.body.innerHTML = `<a id="home" href="/"></a><a id="dashboard"></a>
    <form><input></form><section id="results"><p></p><ol></ol></section>`;
  await import("../manual/main");
});

test.each([
  [{ key: "k", ctrlKey: true }, true],
  [{ key: "k", metaKey: true }, true],
  [{ key: "/" }, true],
  [{ key: "k" }, false],
])("%o opens the search: %s", (keys, opens) => {
  const input = document.querySelector("input")!;
  input.blur();
  document.body.dispatchEvent(new KeyboardEvent("keydown", { ...keys, bubbles: true }));
  expect(document.activeElement === input).toBe(opens);
});
