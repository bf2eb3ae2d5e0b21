import { describe, expect, it } from "vitest";
import type { RecordPage, StoredRecord } from "../src/api/records";
import { readNewest } from "../src/pages/topic/newest";
import { stored } from "./stored";

const ms = ({ timestamp }: StoredRecord) => Date.parse(timestamp);

const GONE = 0;

/** A fake API over partitions that have a record for each of these times, except for deleted records. */
function topicOf(times: number[][]) {
  const asked: { partitions: number[]; limit: number }[] = [];
  const starts = new Map(times.map((_, id) => [id, 0n]));
  const ends = new Map(times.map((each, id) => [id, BigInt(each.length)]));
  const ask = (from: string, partitions: number[], limit: number): Promise<RecordPage> => {
    asked.push({ partitions, limit });
    const places = partitions.map((id) =>
      from.startsWith("-")
        ? Math.max(0, times[id]!.length + Number(from))
        : Number(new RegExp(`\\b${id}=(\\d+)`).exec(from)![1]),
    );
    const records = partitions
      .flatMap((partition, index) =>
        times[partition]!.slice(places[index]).map((time, at) =>
          stored({ partition, offset: places[index]! + at, timestamp: new Date(time).toISOString() }),
        ),
      )
      .filter((record) => ms(record) !== GONE);
    return Promise.resolve({ records, next: `t:${partitions.map((id) => `${id}=${times[id]!.length}`).join(",")}` });
  };
  return { ask, asked, starts, ends };
}

const upTo = (last: number, count: number, step = 1) =>
  Array.from({ length: count }, (_, index) => last - (count - 1 - index) * step);

describe("the newest records of a topic", () => {
  it("are the newest of all partitions, newest first", async () => {
    const topic = topicOf([[1, 4], [2, 5], [3]]);
    expect((await readNewest(topic.ask, 3, [0, 1, 2], topic)).map(ms)).toEqual([5, 4, 3]);
  });

  it("are found where one partition has them all, and only that one is asked for more", async () => {
    const times = [upTo(10_000, 200), ...Array.from({ length: 19 }, () => upTo(100, 80))];
    const topic = topicOf(times);
    const newest = await readNewest(
      topic.ask,
      50,
      times.map((_, id) => id),
      topic,
    );
    expect(newest.map(ms)).toEqual(upTo(10_000, 50).toReversed());
    expect(topic.asked).toEqual([
      { partitions: times.map((_, id) => id), limit: 100 },
      { partitions: [0], limit: 50 },
    ]);
  });

  it("are all there are, where there are fewer", async () => {
    const topic = topicOf([[1], [], [2]]);
    expect(await readNewest(topic.ask, 50, [0, 1, 2], topic)).toHaveLength(2);
  });

  it("are found where compaction has left few records", async () => {
    const gone = Array.from({ length: 1_000 }, () => GONE);
    const topic = topicOf([
      [1, ...gone, 3, 6, ...gone, 7],
      [...gone, 2, 4, 5],
    ]);
    expect((await readNewest(topic.ask, 6, [0, 1], topic)).map(ms)).toEqual([7, 6, 5, 4, 3, 2]);
  });
});
