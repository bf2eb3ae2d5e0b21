import { type ReactNode, useState } from "react";
import { Field, Select } from "../../design/Controls";
import { readSettings } from "../topics/settingLines";

const RETENTIONS = [
  { value: "expire", name: "Are kept, unless the topic sets its own retention.ms" },
  { value: "keep", name: "Are also kept beyond the topic's own retention.ms" },
];

const STARTS = [
  { value: "earliest", name: "The earliest record" },
  { value: "latest", name: "The next new record" },
];

/**
 * The fields for the group settings of a new queue or webhook. Defaults are omitted, because any setting requires
 * ALTER_CONFIGS on the group.
 *
 * @param hasStart false if the start cannot be chosen
 * @returns `configs` is null while a line is invalid
 */
export function useQueueSettings(
  example: string,
  hint: string,
  hasStart = true,
): { configs: Record<string, string> | null; keepsUnread: boolean; fields: ReactNode } {
  const [start, setStart] = useState("earliest");
  const [retention, setRetention] = useState("expire");
  const [lines, setLines] = useState("");
  const { settings, problem } = readSettings(lines);
  return {
    configs:
      problem === null
        ? { ...(start === "earliest" || !hasStart ? {} : { "share.auto.offset.reset": start }), ...settings }
        : null,
    keepsUnread: retention === "keep",
    fields: (
      <>
        {hasStart && (
          <Field label="Start at">
            <Select label="Start at" value={start} options={STARTS} onChange={setStart} />
          </Field>
        )}
        <Field
          label="Unread records"
          hint="The second choice requires permission to alter the topic. Its retention.max.ms limits the time"
        >
          <Select label="Unread records" value={retention} options={RETENTIONS} onChange={setRetention} />
        </Field>
        <Field label="Settings" hint={problem ?? `Optional, one per line. ${hint}`}>
          <textarea
            rows={2}
            value={lines}
            placeholder={example}
            aria-invalid={problem !== null}
            onChange={(event) => setLines(event.target.value)}
            spellCheck={false}
          />
        </Field>
      </>
    ),
  };
}
