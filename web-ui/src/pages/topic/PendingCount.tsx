import { useQuery } from "@tanstack/react-query";
import { readPending } from "../../api/schedule";
import type { TopicDetail } from "../../api/types";
import { grouped } from "../../format/numbers";

const REFRESH_MS = 10_000;

/** The number of a topic's pending records, if it has any. The Scheduled tab reports a failure. */
export function PendingCount({ topic }: { topic: TopicDetail }) {
  const found = useQuery({
    queryKey: ["scheduled", topic.id, "count"],
    queryFn: ({ signal }) =>
      readPending(topic.name, signal, 1).then(
        ({ pending }) => pending,
        () => null,
      ),
    refetchInterval: REFRESH_MS,
  });
  return found.data == null || found.data === 0 ? null : <small>{grouped(found.data)}</small>;
}
