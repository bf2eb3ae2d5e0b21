import { useEffect, useState } from "react";
import { type Queue, redriveOnly, type SourceRecord } from "../../api/queues";
import { identity } from "../../api/records";
import { useAction } from "../../api/useAction";
import { Button } from "../../design/Controls";
import { Dialog } from "../../design/Dialog";
import { Loading, Notice, ProblemNote } from "../../design/Panel";
import { Status } from "../../design/Status";
import { DeadLetter } from "./DeadLetter";
import styles from "./Queues.module.css";
import { resendSummary, waitingSummary } from "./queueState";

/** Each letter that is shown reads its record. */
const STEP = 20;

/** The dead letters of one queue that have not been redriven. */
export function DeadLetterList({ queue, onClose }: { queue: Pick<Queue, "topic" | "group">; onClose: () => void }) {
  const { run, result, problem, isRunning } = useAction(async (only: SourceRecord[]) => ({
    only,
    ...(await redriveOnly(queue, only)),
  }));
  useEffect(() => run([]), []); // oxlint-disable-line react-hooks/exhaustive-deps
  const [shown, setShown] = useState(STEP);
  // A record that has failed again after a redrive can have two letters.
  const letters = [...new Map(result?.waiting_records.map((each) => [identity(each), each])).values()];
  return (
    <Dialog
      title={`Dead letters of ${queue.group}`}
      open
      wide
      onClose={onClose}
      footer={
        <>
          <Button isBusy={isRunning} onClick={() => run([])}>
            Check again
          </Button>
          <Button onClick={onClose}>Close</Button>
        </>
      }
    >
      {problem !== null && <ProblemNote problem={problem} />}
      {isRunning && <Loading rows={3} />}
      {result !== undefined &&
        result.only.length > 0 &&
        (result.redriven > 0 ? (
          <p role="status">
            <Status signal="ok">{resendSummary(result)}</Status>
          </p>
        ) : (
          <Notice>{resendSummary(result)}</Notice>
        ))}
      {result !== undefined && <p>{waitingSummary(result)}</p>}
      <ul className={styles.letters} aria-label="Dead letters">
        {letters.slice(0, shown).map((letter) => (
          <DeadLetter
            key={identity(letter)}
            topic={queue.topic}
            letter={letter}
            isBusy={isRunning}
            onResend={() => run([{ partition: letter.partition, offset: letter.offset }])}
          />
        ))}
      </ul>
      {letters.length > shown && <Button onClick={() => setShown(shown + STEP)}>Show more</Button>}
    </Dialog>
  );
}
