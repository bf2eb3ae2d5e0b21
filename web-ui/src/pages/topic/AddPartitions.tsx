import { useState } from "react";
import { addPartitions } from "../../api/admin";
import type { TopicDetail } from "../../api/types";
import { useClusterId } from "../../api/useClusterId";
import { Field } from "../../design/Controls";
import { Confirm } from "../../design/Dialog";

export function AddPartitions({ topic, isOpen, onClose }: { topic: TopicDetail; isOpen: boolean; onClose: () => void }) {
  const clusterId = useClusterId();
  const [text, setText] = useState("");
  const wanted = Number(text);
  const isSound = Number.isInteger(wanted) && wanted > topic.partitions;
  return (
    <Confirm
      title={`Add partitions to ${topic.name}`}
      open={isOpen}
      onClose={onClose}
      action="Add partitions"
      change={isSound && clusterId !== undefined ? addPartitions(clusterId, topic.name, wanted) : null}
    >
      <Field label="New number of partitions" hint={`Currently ${topic.partitions}. The number cannot be decreased later.`}>
        <input inputMode="numeric" value={text} placeholder={String(topic.partitions + 1)} onChange={(event) => setText(event.target.value)} />
      </Field>
      {isSound && (
        <p>
          {topic.partitions} → <strong>{wanted}</strong> partitions. Existing records stay in their partitions. New records with an existing key may go to a different partition, so
          their order relative to older records with that key is not guaranteed.
        </p>
      )}
    </Confirm>
  );
}
