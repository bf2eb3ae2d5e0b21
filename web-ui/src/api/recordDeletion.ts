import { within } from "./admin";
import type { Change } from "./change";
import type { Planned } from "./plan";

export interface RecordDeletion extends Planned {
  /** The planned start offsets as a token; null if nothing is selected. */
  position: string | null;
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

/**
 * @param before the first record to keep, in the public API's syntax (docs/reference/admin-api.md)
 */
export const deleteRecords = (
  clusterId: string,
  topic: string,
  before: string,
  partition: number | null = null,
): Change => ({
  method: "POST",
  path: within(clusterId, "topics", topic, "records:delete"),
  body: { before, ...(partition === null ? {} : { partitions: [partition] }) },
  isPlanned: true,
});
