import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { type OffsetReset, resetOffsets } from "../../api/admin";
import { readRecords } from "../../api/records";
import type { GroupPartition } from "../../api/types";
import { Confirm } from "../../design/Confirm";
import { Notice, ProblemNote } from "../../design/Panel";
import { failureOf } from "../../design/Pending";
import { taffrail } from "../../format/shell";

/**
 * Moves a group past the next record of one partition. The record is read first, because the committed offset may be a gap or
 * a transaction marker. Aborted records count, because read_uncommitted consumers receive them.
 */
export function SkipRecord({
  group,
  row,
  clusterId,
  onClose,
}: {
  group: string;
  row: GroupPartition;
  clusterId: string | undefined;
  onClose: () => void;
}) {
  const { topic, partition, committed } = row;
  const next = useQuery({
    queryKey: ["next-record", topic, partition, committed],
    queryFn: async ({ signal }) => {
      const first = async (isUncommitted: boolean) =>
        (
          await readRecords(
            topic,
            { from: `${topic}:${partition}=${committed}`, partition, limit: 1, isUncommitted },
            signal,
          )
        ).records[0];
      const [record, committedRecord] = await Promise.all([first(true), first(false)]);
      return { record, isCommitted: record?.offset === committedRecord?.offset };
    },
    staleTime: "static",
    gcTime: 0,
  });
  const problem = failureOf(next);
  const record = next.data?.record;
  const to = record === undefined ? null : String(BigInt(record.offset) + 1n);
  return (
    <Confirm<OffsetReset>
      title={`Skip a record of ${topic}-${partition}?`}
      onClose={onClose}
      action="Skip record"
      isDanger
      change={
        to === null || clusterId === undefined
          ? "The next record is not known."
          : resetOffsets(clusterId, group, to, [], row)
      }
      mismatch={({ data: [move] }) =>
        String(move?.before) === String(committed)
          ? null
          : "The group has committed another offset meanwhile. Close this dialog, and check the partition again."
      }
      command={(plan) => taffrail("group reset", [group], { "--to": plan?.position ?? null, "--execute": true })}
    >
      {problem !== null && (
        <>
          <ProblemNote problem={problem} />
          <p>If the records at the group's offset were deleted, reset the partition instead.</p>
        </>
      )}
      {next.data?.isCommitted === false && (
        <Notice>
          This record's transaction was aborted or is still open, so read_committed consumers are not failing at it.
        </Notice>
      )}
      {next.data !== undefined && record === undefined && <p>No record follows the group's offset.</p>}
      {record !== undefined && (
        <p>
          {group} will not receive the{" "}
          <Link
            to="/topics/$topic/records/$partition/$offset"
            params={{ topic, partition: String(partition), offset: String(record.offset) }}
            target="_blank"
          >
            record at offset {record.offset}
          </Link>
          . The record stays in the topic. The group's consumers must be stopped.
        </p>
      )}
      {record !== undefined && (
        <p>
          This is the first record that the group has not committed. A consumer that commits after each batch may be
          failing at a later one: compare this offset with its log.
        </p>
      )}
    </Confirm>
  );
}
