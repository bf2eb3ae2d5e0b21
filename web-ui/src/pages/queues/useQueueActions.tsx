import { type ReactNode, useState } from "react";
import {
  dismiss,
  type Dismissed,
  type Queue,
  redrive,
  REDRIVE_MAX,
  type Redriven,
  retryNow,
  setPaused,
} from "../../api/queues";
import type { Reader } from "../../api/support";
import { useAction } from "../../api/useAction";
import { Confirm } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import { ProblemNote } from "../../design/Panel";
import { grouped } from "../../format/numbers";
import { taffrail } from "../../format/shell";
import { LookUpRecord } from "../support/LookUpRecord";
import { ReplaySince } from "../support/ReplaySince";
import { DeadLetterList } from "./DeadLetterList";
import { dismissalSummary, redriveSummary } from "./queueState";

type QueueAction = "Pause" | "Resume" | "Redrive" | "Dismiss" | "List" | "LookUp" | "Replay";

interface QueueActions {
  buttons: ReactNode;
  menuItems: { name: string; onSelect: () => void }[];
  /** The open dialog, and the failure of a retry. */
  dialogs: ReactNode;
}

/**
 * The actions that queues and webhooks share.
 * @param report receives what the server has done
 */
export function useQueueActions(
  queue: Pick<Queue, "topic" | "group" | "paused">,
  reader: Reader,
  hasDelayed: boolean,
  report: (summary: string) => void,
): QueueActions {
  // The action is fixed when its dialog opens, even if somebody else pauses the queue meanwhile.
  const [action, setAction] = useState<QueueAction | null>(null);
  const retry = useAction(() =>
    retryNow(reader).then(() => report("The records no longer wait for their retry delays.")),
  );
  const { topic, group, paused } = queue;
  const close = () => setAction(null);
  return {
    buttons: (
      <>
        <Button onClick={() => setAction(paused ? "Resume" : "Pause")}>{paused ? "Resume" : "Pause"}</Button>
        {hasDelayed && !paused && (
          <Button isBusy={retry.isRunning} onClick={() => retry.run()}>
            Retry now
          </Button>
        )}
        <Button onClick={() => setAction("LookUp")}>Look up record</Button>
        <Button onClick={() => setAction("List")}>Dead letters</Button>
        <Button onClick={() => setAction("Redrive")}>Redrive</Button>
        <Button onClick={() => setAction("Dismiss")}>Dismiss</Button>
      </>
    ),
    menuItems: [{ name: "Send again since …", onSelect: () => setAction("Replay") }],
    dialogs: (
      <>
        {retry.problem !== null && <ProblemNote problem={retry.problem} />}
        {(action === "Pause" || action === "Resume") && (
          <Confirm
            title={`${action} the ${reader.kind} ${reader.name}?`}
            onClose={close}
            action={action}
            change={setPaused(queue, action === "Pause")}
            mismatch={(plan) =>
              plan.targets[0]?.exists === false ? `The ${reader.kind} was deleted. Reload the page.` : null
            }
            command={taffrail(`queue ${action.toLowerCase()}`, [topic, group])}
          >
            <p>
              {reader.kind === "webhook"
                ? "While it is paused, it sends no records, and they wait in the topic."
                : "This applies to all topics of the group. While it is paused, workers receive no records, but can settle those that they hold."}
            </p>
          </Confirm>
        )}
        {action === "LookUp" && <LookUpRecord reader={reader} onClose={close} />}
        {action === "Replay" && <ReplaySince of={reader} onClose={close} onDone={report} />}
        {action === "List" && <DeadLetterList queue={queue} onClose={close} />}
        {action === "Dismiss" && (
          <Confirm
            title={`Dismiss the dead letters of ${reader.name}?`}
            onClose={close}
            action="Dismiss"
            change={dismiss(queue)}
            command={taffrail("queue dismiss", [topic, group])}
            onDone={(response) => report(dismissalSummary(response as Dismissed))}
          >
            <p>
              Reads up to {grouped(REDRIVE_MAX)} dead letters, and gives up those of this {reader.kind}.
            </p>
          </Confirm>
        )}
        {action === "Redrive" && (
          <Confirm
            title={`Redrive the dead letters of ${reader.name}?`}
            onClose={close}
            action="Redrive"
            change={redrive(queue)}
            command={taffrail("queue redrive", [topic, group], { "-n": REDRIVE_MAX })}
            onDone={(response) => report(redriveSummary(response as Redriven))}
          >
            <p>
              Reads up to {grouped(REDRIVE_MAX)} dead letters, and delivers their records again to this {reader.kind}{" "}
              only.
            </p>
          </Confirm>
        )}
      </>
    ),
  };
}
