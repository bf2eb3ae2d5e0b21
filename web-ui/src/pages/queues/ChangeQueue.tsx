import { changeQueue, type Queue } from "../../api/queues";
import { Confirm, UNCHANGED } from "../../design/Confirm";
import { taffrail } from "../../format/shell";
import { selectionOptions } from "./selection";
import { useSelection } from "./useSelection";

export function ChangeQueue({ queue, onClose, onDone }: { queue: Queue; onClose: () => void; onDone: () => void }) {
  const { change, fields } = useSelection(queue);
  const isUnchanged = change !== null && Object.keys(change).length === 0;
  return (
    <Confirm
      title={`Change the queue ${queue.group}`}
      onClose={onClose}
      action="Save"
      change={
        change === null || isUnchanged
          ? change === null
            ? "Correct the marked field."
            : UNCHANGED
          : changeQueue(queue, change)
      }
      mismatch={(plan) => (plan.targets[0]?.exists === false ? "The queue was deleted. Reload the page." : null)}
      command={taffrail("queue alter", [queue.topic, queue.group], selectionOptions(change))}
      onDone={onDone}
    >
      <p>Both apply to all queues of the group. A queue with a filter rejects Kafka share consumers.</p>
      {fields}
      {isUnchanged && <p className="soft">Nothing is changed yet.</p>}
    </Confirm>
  );
}
