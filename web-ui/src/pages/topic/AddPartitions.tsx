import { useState } from "react";
import { addPartitions } from "../../api/admin";
import { recreated } from "../../api/plan";
import type { TopicDetail } from "../../api/types";
import { useClusterId } from "../../api/useClusterId";
import { Confirm, LOADING } from "../../design/Confirm";
import { NumberField } from "../../design/Controls";
import { numberIn } from "../../format/numbers";

export function AddPartitions({ topic, onClose }: { topic: TopicDetail; onClose: () => void }) {
  const clusterId = useClusterId();
  const [text, setText] = useState("");
  const wanted = numberIn(text, topic.partitions + 1);
  return (
    <Confirm
      title={`Add partitions to ${topic.name}`}
      onClose={onClose}
      action="Add partitions"
      change={
        wanted === null
          ? `Enter a number above ${topic.partitions}.`
          : clusterId === undefined
            ? LOADING
            : addPartitions(clusterId, topic.name, wanted)
      }
      mismatch={(plan) => recreated(topic, plan)}
    >
      <NumberField
        label="New number of partitions"
        hint={`Currently ${topic.partitions}. The number cannot be decreased later.`}
        value={text}
        min={topic.partitions + 1}
        placeholder={String(topic.partitions + 1)}
        onChange={setText}
      />
    </Confirm>
  );
}
