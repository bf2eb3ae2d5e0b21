import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import type { Topic } from "../../api/types";
import { readOffsetCount } from "../../api/volume";
import { upTo } from "../../format/numbers";

/** A count opens the topic's logs, so rows that only scroll past request none. */
const IN_SIGHT_MS = 300;
const PARTITIONS_MAX = 1_000;
const REFRESH_MS = 10_000;

/** The offsets in a topic's logs, which are an upper limit of its records. */
export function OffsetCount({ topic }: { topic: Topic }) {
  const [isInSight, setInSight] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setInSight(true), IN_SIGHT_MS);
    return () => clearTimeout(timer);
  }, []);
  const isEmpty = topic.sizeBytes === 0 && (topic.remoteBytes ?? 0) === 0;
  const { data } = useQuery({
    queryKey: ["offsets", topic.id],
    queryFn: ({ signal }) => readOffsetCount(topic.name, signal),
    enabled: isInSight && !isEmpty && topic.offline === 0 && topic.partitions <= PARTITIONS_MAX,
    staleTime: REFRESH_MS,
    refetchInterval: REFRESH_MS,
    retry: false,
  });
  if (isEmpty) return <span className="soft">0</span>;
  return data === undefined || data.unknown.length > 0 || topic.offline > 0 ? "–" : upTo(data.records);
}
