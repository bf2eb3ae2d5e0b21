import { useState } from "react";
import { type OffsetChange, type OffsetReset, resetOffsets } from "../../api/admin";
import type { GroupDetail, GroupPartition } from "../../api/types";
import { useExactNow } from "../../app/useNow";
import { Confirm, LOADING } from "../../design/Confirm";
import { Field, Select } from "../../design/Controls";
import { type Column, Table } from "../../design/Table";
import { grouped, plural, readInteger } from "../../format/numbers";
import { taffrail } from "../../format/shell";
import { interpreted, readTime, TIME_EXAMPLES } from "../topic/typedTime";
import styles from "./Groups.module.css";

type Target = "earliest" | "latest" | "time" | "shift" | "offset" | "group";

const TARGETS: { value: Target; name: string; hint: string; example: string }[] = [
  { value: "earliest", name: "Read all records again", hint: "", example: "" },
  { value: "latest", name: "Skip all unread records", hint: "", example: "" },
  { value: "time", name: "Time", hint: `Time, such as ${TIME_EXAMPLES}`, example: "1h" },
  { value: "shift", name: "Shift by N records", hint: "+100 skips 100 records, -100 rewinds by 100", example: "-100" },
  { value: "offset", name: "Offset", hint: "Offset in each partition", example: "42" },
  { value: "group", name: "Offsets of another group", hint: "Group", example: "billing" },
];

/** The public API's value for a reset target (docs/reference/admin-api.md); null while the input is incomplete. */
export function resetWord(target: Target, detail: string, nowMs: number): string | null {
  const text = detail.trim();
  switch (target) {
    case "earliest":
    case "latest":
      return target;
    case "time":
      return readTime(text, nowMs);
    case "shift": {
      const records = /^[+-]/.test(text) ? readInteger(text.slice(1)) : null;
      return records === null ? null : text.charAt(0) + records;
    }
    case "offset":
      return readInteger(text);
    case "group":
      // White space is part of a group ID.
      return text === "" ? null : `group:${detail}`;
  }
}

const COLUMNS: Column<OffsetChange>[] = [
  {
    key: "partition",
    title: "Partition",
    width: "minmax(140px, 1.2fr)",
    cell: (change) => `${change.topic_name}-${change.partition_id}`,
  },
  {
    key: "before",
    title: "Before",
    width: "minmax(96px, 1fr)",
    numeric: true,
    cell: (change) => (change.before == null ? <span className="soft">none</span> : grouped(change.before)),
  },
  {
    key: "after",
    title: "After",
    width: "minmax(96px, 1fr)",
    numeric: true,
    cell: (change) => (
      <b title={change.note ?? undefined} className={change.is_clamped ? styles.clamped : undefined}>
        {grouped(change.after)}
      </b>
    ),
  },
  {
    key: "lag",
    title: "New lag",
    width: "minmax(90px, 1fr)",
    numeric: true,
    cell: (change) => grouped(change.lag_after),
  },
];

interface ResetProps {
  group: GroupDetail;
  /** Limits the reset to one partition. */
  only?: GroupPartition | undefined;
  clusterId: string | undefined;
  onClose: () => void;
}

/** Resets a group's offsets. The server previews the result for each partition before anything is changed. */
export function ResetOffsets({ group, only, clusterId, onClose }: ResetProps) {
  const topics = [...new Set(group.partitions.map((each) => each.topic))].toSorted();
  const [target, setTarget] = useState<Target>("earliest");
  const [detail, setDetail] = useState("");
  const [topic, setTopic] = useState("");
  const about = TARGETS.find((each) => each.value === target)!;
  // Without topics, the API resets only partitions with a committed offset. A shift needs one, and another group names its own.
  const selected = topic !== "" ? [topic] : target === "shift" || target === "group" ? [] : topics;

  const to = resetWord(target, detail, useExactNow());
  return (
    <Confirm<OffsetReset>
      title={
        only === undefined
          ? `Reset offsets of ${group.group}`
          : `Reset ${only.topic}-${only.partition} for ${group.group}`
      }
      onClose={onClose}
      wide
      action={(plan) =>
        plan === undefined || plan.data.length === 0 ? "Reset" : `Reset ${plural(plan.data.length, "partition")}`
      }
      change={
        to === null || clusterId === undefined
          ? to === null
            ? "Enter a valid value."
            : LOADING
          : resetOffsets(clusterId, group.group, to, selected, only)
      }
      apply={({ position }) => (position === null ? null : resetOffsets(clusterId!, group.group, position, []))}
      command={(plan) => taffrail("group reset", [group.group], { "--to": plan?.position ?? null, "--execute": true })}
    >
      {(plan) => (
        <>
          <div className={styles.row}>
            <Field label="Reset to">
              <Select
                label="Reset to"
                value={target}
                options={TARGETS}
                onChange={(value) => {
                  setTarget(value);
                  setDetail("");
                }}
              />
            </Field>
            {about.example !== "" && (
              <Field
                label={about.hint}
                hint={
                  to === null && detail.trim() !== ""
                    ? `Invalid value. Example: ${about.example}`
                    : (interpreted(target === "time" ? to : null) ?? undefined)
                }
              >
                <input
                  value={detail}
                  placeholder={about.example}
                  aria-invalid={to === null && detail !== ""}
                  onChange={(event) => setDetail(event.target.value)}
                  spellCheck={false}
                />
              </Field>
            )}
          </div>
          {topics.length > 1 && only === undefined && (
            <Field label="Topics">
              <Select
                label="Topics"
                value={topic}
                options={[{ value: "", name: "all topics" }, ...topics.map((name) => ({ value: name, name }))]}
                onChange={setTopic}
              />
            </Field>
          )}
          {plan !== undefined && <Preview plan={plan} />}
        </>
      )}
    </Confirm>
  );
}

function Preview({ plan }: { plan: OffsetReset }) {
  return (
    <>
      <p className={styles.sum}>
        <span>
          Lag before: <b>{plural(plan.total_lag_before, "record")}</b>
        </span>
        <span>
          New lag: <b>{plural(plan.total_lag_after, "record")}</b>
        </span>
        <span className={styles.clamped}>{plan.data.find((each) => !each.is_clamped && each.note)?.note}</span>
        {plan.data.some((each) => each.is_clamped) && (
          <span className={styles.clamped}>highlighted offsets were adjusted to the available range</span>
        )}
      </p>
      <div className={styles.plan}>
        <Table
          label="Changes"
          columns={COLUMNS}
          count={plan.data.length}
          rowAt={(index) => plan.data[index]}
          rowHeight={30}
        />
      </div>
    </>
  );
}
