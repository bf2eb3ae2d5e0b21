import { useQuery } from "@tanstack/react-query";
import type { TopicDetail } from "../../api/types";
import { readRecordCount } from "../../api/volume";
import { useSettled } from "../../app/useSettled";
import { countOffsets, describeCount } from "./countRecords";

/** Longer than the interval of the topic's updates, so that a busy topic is not counted again and again. */
const IDLE_MS = 1_500;

/** The number of a topic's records: exact once the gateway has counted them, and otherwise an upper limit. */
export function RecordCount({ topic }: { topic: TopicDetail }) {
  const offsets = countOffsets(topic.partitionsById);
  // Compaction changes the size but no offset.
  const state = JSON.stringify([topic.id, topic.sizeBytes, offsets]);
  const isIdle = useSettled(state, IDLE_MS) === state;
  const counted = useQuery({
    queryKey: ["count", state],
    queryFn: ({ signal }) => readRecordCount(topic.name, signal),
    enabled: isIdle && !offsets.exact,
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    retry: false,
  });
  const count = counted.data ?? offsets;
  return (
    <b
      title={
        count.exact
          ? undefined
          : "Counted by offsets, which include transaction markers and aborted and compacted records"
      }
    >
      {describeCount(count, topic.partitions)}
    </b>
  );
}
