import { changeQueue, type QueueDetails } from "../../api/queues";
import { Confirm, UNCHANGED } from "../../design/Confirm";
import { taffrail } from "../../format/shell";
import { useEditedSettings } from "../topics/useEditedSettings";
import { otherSettings, selectionOptions } from "./selection";
import { useSelection } from "./useSelection";

export function ChangeQueue({ queue, onClose }: { queue: QueueDetails; onClose: () => void }) {
  const { change, fields } = useSelection(queue);
  const { changes: configs, field } = useEditedSettings(otherSettings(queue.configs));
  const hasSettings = Object.keys(configs ?? {}).length > 0;
  const request = () => {
    if (change === null || configs === null) return "Correct the marked field.";
    if (hasSettings) return changeQueue(queue, { ...change, configs });
    return Object.keys(change).length === 0 ? UNCHANGED : changeQueue(queue, change);
  };
  return (
    <Confirm
      title={`Change the queue ${queue.group}`}
      onClose={onClose}
      action="Save"
      change={request()}
      mismatch={(plan) => (plan.targets[0]?.exists === false ? "The queue was deleted. Reload the page." : null)}
      command={hasSettings ? undefined : taffrail("queue alter", [queue.topic, queue.group], selectionOptions(change))}
    >
      <p>This applies to all queues of the group. A queue with a filter rejects Kafka share consumers.</p>
      {fields}
      {field}
    </Confirm>
  );
}
