import { useState } from "react";
import { addPartitions } from "../../api/admin";
import { recreated } from "../../api/plan";
import type { TopicDetail } from "../../api/types";
import { useClusterId } from "../../api/useClusterId";
import { Confirm, LOADING } from "../../design/Confirm";
import { Field } from "../../design/Controls";
import { readInteger } from "../../format/numbers";

export function AddPartitions({ topic, onClose }: { topic: TopicDetail; onClose: () => void }) {
  const clusterId = useClusterId();
  const [text, setText] = useState("");
  const wanted = Number(readInteger(text) ?? Number.NaN);
  const isSound = Number.isInteger(wanted) && wanted > topic.partitions;
  return (
    <Confirm
      title={`Add partitions to ${topic.name}`}
      onClose={onClose}
      action="Add partitions"
      change={
        isSound && clusterId !== undefined
          ? addPartitions(clusterId, topic.name, wanted)
          : isSound
            ? LOADING
            : `Enter a number above ${topic.partitions}.`
      }
      mismatch={(plan) => recreated(topic, plan)}
    >
      <Field
        label="New number of partitions"
        hint={`Currently ${topic.partitions}. The number cannot be decreased later.`}
      >
        <input
          inputMode="numeric"
          value={text}
          placeholder={String(topic.partitions + 1)}
          onChange={(event) => setText(event.target.value)}
        />
      </Field>
    </Confirm>
  );
}
