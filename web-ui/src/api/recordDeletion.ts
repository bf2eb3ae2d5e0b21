import { type Change, within } from "./admin";

export interface RecordDeletion {
  dry_run: boolean;
  records_count: number;
  data: DeletedRecords[];
}

export interface DeletedRecords {
  partition_id: number;
  log_start_offset: number;
  log_end_offset: number;
  new_start_offset: number;
  records_count: number;
}

/** @param before the first record that stays, in the public API's words (docs/reference/admin-api.md) */
export const deleteRecords = (clusterId: string, topic: string, before: string, partition: number | null = null): Change => ({
  method: "POST",
  path: within(clusterId, "topics", topic, "records:delete"),
  body: { before, ...(partition === null ? {} : { partitions: [partition] }) },
});

/** The offsets of a plan, so that what is deleted is what was shown, whatever has arrived since. */
export const exactly = (topic: string, plan: RecordDeletion): string =>
  `${topic}:${plan.data
    .filter((each) => each.records_count > 0)
    .map((each) => `${each.partition_id}=${each.new_start_offset}`)
    .join(",")}`;
