import { useState } from "react";
import { type Difference, type ImportedTopic, importTopics, type TopicImport } from "../../api/topicFiles";
import { useClusterId } from "../../api/useClusterId";
import { Confirm } from "../../design/Confirm";
import { FileField } from "../../design/FileField";
import { Tag } from "../../design/Status";
import { grouped, plural } from "../../format/numbers";
import { taffrail } from "../../format/shell";
import { inWords } from "../topic/settingWords";
import styles from "./Topics.module.css";

/** Creates and changes topics from a file. The server previews the changes before they are applied. */
export function ImportTopics({ onClose }: { onClose: () => void }) {
  const clusterId = useClusterId();
  const [chosen, setChosen] = useState<File | null>(null);
  const change = chosen === null || clusterId === undefined ? null : importTopics(clusterId, chosen);

  return (
    <Confirm<TopicImport>
      title="Import topics"
      onClose={onClose}
      wide
      action={(plan) =>
        plan === undefined || plan.data.length === 0 ? "Import" : `Import ${plural(plan.data.length, "topic")}`
      }
      change={change ?? "Select a file."}
      apply={(plan) => (plan.data.length === 0 ? null : change)}
      command={taffrail("topic import", [chosen?.name ?? "topics.json"])}
    >
      {(plan) => (
        <>
          <p>
            Creates the topics in the file, adds partitions and changes settings. No topics are deleted, and topics that
            are not in the file are not changed.
          </p>
          <FileField
            hint="A file in the format of “Export”. If you edit the file, select it again."
            accept=".json,application/json"
            onChange={setChosen}
          />
          {plan !== undefined && <Preview plan={plan} />}
        </>
      )}
    </Confirm>
  );
}

function Preview({ plan }: { plan: TopicImport }) {
  return (
    <>
      <p role="status">{plan.data.length === 0 ? "All topics already match the file." : countsOf(plan)}</p>
      {plan.data.length > 0 && (
        <ul className={styles.preview} aria-label="Changes">
          {plan.data.map((topic) => (
            <ChangedTopic key={topic.topic_name} topic={topic} />
          ))}
        </ul>
      )}
    </>
  );
}

function countsOf(plan: TopicImport): string {
  const counts = [
    [plan.created_count, "new"],
    [plan.changed_count, "changed"],
    [plan.unchanged_count, "unchanged"],
  ] as const;
  return `Topics: ${counts
    .filter(([count]) => count > 0)
    .map(([count, word]) => `${grouped(count)} ${word}`)
    .join(", ")}`;
}

function ChangedTopic({ topic }: { topic: ImportedTopic }) {
  return (
    <li>
      <p>
        <b>{topic.topic_name}</b> {topic.is_new && <Tag tone="accent">new</Tag>}{" "}
        {topic.may_delete_records && <Tag tone="warn">deletes older records</Tag>}
        {topic.warning !== undefined && <Tag tone="warn">deleted keys can reappear</Tag>}
      </p>
      <ul>
        {topic.changes.map((difference) => (
          <li key={difference.name}>
            <span className="mono">{difference.name}</span> {!topic.is_new && <>{valueOf(difference, "before")} → </>}
            <b>{valueOf(difference, "after")}</b>
          </li>
        ))}
      </ul>
    </li>
  );
}

function valueOf(difference: Difference, when: "before" | "after"): string {
  const value = difference[when];
  if (value === null) return "default";
  const words = inWords(difference.name, value);
  return words === "" ? value : `${value} (${words})`;
}
