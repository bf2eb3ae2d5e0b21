import { Link } from "@tanstack/react-router";
import { asCurl, carryOut } from "../../api/admin";
import { type DrillReport, leaderDrill } from "../../api/drill";
import { gatewayAddress } from "../../api/gateway";
import { useAction } from "../../api/useAction";
import { Button, Code } from "../../design/Controls";
import { Dialog, useClosedByNavigation } from "../../design/Dialog";
import { ProblemNote } from "../../design/Panel";
import { grouped, plural } from "../../format/numbers";
import { milliseconds } from "../../format/times";
import styles from "./Drill.module.css";
import { DrillStrip } from "./DrillStrip";

/** Tests a failover with the leader of the canary's topic, and shows the longest gap between records. */
export function LeaderDrill({ onClose }: { onClose: () => void }) {
  const { run, result, problem, isRunning } = useAction(() => carryOut<DrillReport>(leaderDrill));
  const report = result ?? null;
  useClosedByNavigation(onClose);

  return (
    <Dialog
      title="Test failover"
      open
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>{report === null ? "Cancel" : "Close"}</Button>
          <Button look="primary" isBusy={isRunning} onClick={() => run()}>
            {isRunning ? "Testing …" : report === null ? "Start test" : "Repeat test"}
          </Button>
        </>
      }
    >
      <div className={styles.result} aria-live="polite">
        {report === null ? (
          <p>
            The test writes records to the internal topic <code>__canary</code> with acks=all and reads them back. After
            1 s the leader of the topic moves to another broker, as in an election. The result is the longest gap
            between records. Other topics are not affected. The test takes about 2 s.
          </p>
        ) : (
          <Result report={report} />
        )}
      </div>
      {problem !== null && <ProblemNote problem={problem} />}
      <details>
        <summary className="soft">Command line</summary>
        <Code text={asCurl(leaderDrill, gatewayAddress())} label="as curl" />
      </details>
    </Dialog>
  );
}

function Result({ report }: { report: DrillReport }) {
  return (
    <>
      <p className={styles.gapWords}>
        {milliseconds(report.gapMs)}
        <small>without a record during the failover; at most {milliseconds(report.usualGapMs)} before it</small>
      </p>
      <DrillStrip report={report} />
      <p>
        The leader moved from broker {report.fromBroker} to broker {report.toBroker}. {plural(report.came, "record")}{" "}
        arrived, {grouped(report.failed)} failed.
      </p>
      <p>
        <Link to="/events">View the election on the Events page</Link>
      </p>
    </>
  );
}
