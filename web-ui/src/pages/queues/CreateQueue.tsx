import { useState } from "react";
import { alreadyExists } from "../../api/plan";
import { createQueue } from "../../api/queues";
import { Confirm } from "../../design/Confirm";
import { Field } from "../../design/Controls";
import { taffrail } from "../../format/shell";
import { settingPairs } from "../topics/settingLines";
import { TopicField } from "../topics/TopicField";
import { selectionOptions } from "./selection";
import { useQueueSettings } from "./useQueueSettings";
import { useSelection } from "./useSelection";

export function CreateQueue({
  onClose,
  onDone,
}: {
  onClose: () => void;
  onDone: (topic: string, group: string) => void;
}) {
  const [topic, setTopic] = useState("");
  const [typedGroup, setGroup] = useState("");
  const group = typedGroup.trim();
  const { configs, keepsUnread, fields } = useQueueSettings(
    "share.ordering=key",
    "They apply to all queues of the group.",
  );
  const selection = useSelection();
  return (
    <Confirm
      title="Create a queue"
      onClose={onClose}
      action="Create queue"
      change={
        topic !== "" && group !== "" && configs !== null && selection.change !== null
          ? createQueue(topic, group, selection.change, configs, keepsUnread)
          : topic === "" || group === ""
            ? "Enter a topic and a group."
            : "Correct the marked field."
      }
      mismatch={({ targets: [queue] }) =>
        queue?.exists === true
          ? alreadyExists(`Group ${group} already has a queue on ${topic}. Use another group.`)
          : null
      }
      command={taffrail("queue create", [topic, group], {
        ...selectionOptions(selection.change),
        "-c": settingPairs(configs ?? {}),
        "--keep-unread": keepsUnread,
      })}
      onDone={() => onDone(topic, group)}
    >
      <TopicField hint="The topic whose records the workers process" value={topic} onChange={setTopic} />
      <Field label="Group" hint="The name that the workers share. Each record goes to one of them">
        <input
          value={typedGroup}
          onChange={(event) => setGroup(event.target.value)}
          spellCheck={false}
          autoComplete="off"
        />
      </Field>
      {selection.fields}
      {fields}
    </Confirm>
  );
}
