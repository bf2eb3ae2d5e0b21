// Reports of records that were deleted unread (docs/guides/unread-records.md).
import type { Change } from "./change";
import { getJson } from "./http";

export interface Loss {
  cause: string;
  /** Null for a write beyond the retention. */
  consumer_group_id: string | null;
  topic_name: string;
  summary: string;
  last_at: string;
  partitions: { partition_id: number; first_offset: number; last_offset: number }[];
  has_more_partitions: boolean;
}

const PATH = "/v3/clusters/local/losses";

export async function readLosses(group: string | undefined, signal: AbortSignal): Promise<Loss[]> {
  const query = group === undefined ? "" : `?group=${encodeURIComponent(group)}`;
  return (await getJson<{ data: Loss[] }>(PATH + query, signal)).data;
}

export const dismissLoss = ({ cause, consumer_group_id, topic_name }: Loss): Change => ({
  method: "POST",
  path: `${PATH}:dismiss`,
  body: { cause, consumer_group_id, topic_name },
});
