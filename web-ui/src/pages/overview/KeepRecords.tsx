import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { changeSettings, settingsOf } from "../../api/admin";
import type { HealthProblem } from "../../api/types";
import { Confirm, LOADING } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import { Failure } from "../../design/Pending";
import { type Keeping, keepingOf } from "./keeping";

const GROUPS = "retention.groups";
/** The alias of this cluster's id. */
const CLUSTER = "local";

function KeepingDialog({ keeping: { topic, group, setting }, onClose }: { keeping: Keeping; onClose: () => void }) {
  const found = useQuery({ queryKey: ["kept", topic], queryFn: () => settingsOf(CLUSTER, topic), gcTime: 0 });
  const stored = found.data?.find(({ name }) => name === GROUPS)?.value ?? "";
  // The warning outlasts the change by some seconds, so the group can be there already.
  const groups = new Set([...stored.split(",").map((each) => each.trim()), group]);
  const values = {
    ...(group !== null && { [GROUPS]: [...groups].filter((each) => each !== "").join(",") }),
    ...(setting !== null && { [setting]: "-1" }),
  };
  return (
    <Confirm
      title={`Keep the records of ${topic}?`}
      onClose={onClose}
      action="Keep records"
      change={found.data === undefined ? LOADING : changeSettings(CLUSTER, topic, values)}
      mismatch={({ targets }) =>
        (targets.find(({ name }) => name === GROUPS)?.before ?? stored) === stored
          ? null
          : `${GROUPS} was changed meanwhile. Close this dialog, and open it again.`
      }
    >
      <Failure of={found} title="The topic's settings could not be loaded" />
      {group !== null && <p>Retention then waits until {group} has finished the records.</p>}
      {setting !== null && <p>This removes the limit {setting}, so the topic can fill its disks.</p>}
    </Confirm>
  );
}

/** The remedy for records that retention is about to delete. Renders nothing for other problems. */
export function KeepRecords({ problem }: { problem: HealthProblem }) {
  const [isOpen, setOpen] = useState(false);
  const keeping = keepingOf(problem);
  return (
    keeping !== null && (
      <>
        <Button onClick={() => setOpen(true)}>Keep records</Button>
        {isOpen && <KeepingDialog keeping={keeping} onClose={() => setOpen(false)} />}
      </>
    )
  );
}
