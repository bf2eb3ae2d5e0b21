import { afterEach, expect, test, vi } from "vitest";
import { eraseKeys, keysOf, scanning, type ScanProgress } from "../src/api/erasures";

const change = eraseKeys("c", "orders", ["ann"], "auto");
const respondWith = (events: string) => vi.stubGlobal("fetch", () => Promise.resolve(new Response(events)));
const send = (onProgress: (progress: ScanProgress) => void = () => undefined) =>
  scanning(change, onProgress, new AbortController().signal);
const PROGRESS = 'event: progress\ndata: {"step":"scanning orders","done":1,"total":2}\n\n';

afterEach(() => vi.unstubAllGlobals());

test("pasted keys lose their spaces, blank lines and repetitions", () => {
  expect(keysOf(" ann \r\n\r\nbob\rann\n")).toEqual(["ann", "bob"]);
});

test("a scan reports its progress, and returns its result", async () => {
  respondWith(`${PROGRESS}event: result\ndata: {"plan_id":"1"}\n\n`);
  const seen: ScanProgress[] = [];
  expect(await send((progress) => seen.push(progress))).toEqual({ plan_id: "1" });
  expect(seen).toEqual([{ step: "scanning orders", done: 1, total: 2 }]);
});

test("a scan fails with an error event, and without a result", async () => {
  respondWith(`${PROGRESS}event: error\ndata: {"message":"no leader"}\n\n`);
  await expect(send()).rejects.toThrow("no leader");
  respondWith(PROGRESS);
  await expect(send()).rejects.toThrow("ended before the result");
});
