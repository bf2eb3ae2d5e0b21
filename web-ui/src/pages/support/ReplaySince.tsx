import { useState } from "react";
import { type Replay, replay } from "../../api/support";
import { useExactNow } from "../../app/useNow";
import { Confirm } from "../../design/Confirm";
import { TextField } from "../../design/Controls";
import { interpreted, readTime, TIME_EXAMPLES } from "../topic/typedTime";
import { replaySummary } from "./recordStatus";

interface ReplayProps {
  /** A queue, a webhook or a target. */
  of: { name: string; path: string };
  onClose: () => void;
  onDone: (summary: string) => void;
}

export function ReplaySince({ of: { name, path }, onClose, onDone }: ReplayProps) {
  const [typed, setTyped] = useState("");
  const since = readTime(typed, useExactNow());
  return (
    <Confirm
      title={`Send the records of ${name} again`}
      action="Send again"
      change={since === null ? "Enter a time or a duration." : replay(path, since)}
      onClose={onClose}
      onDone={(response) => onDone(replaySummary(response as Replay))}
    >
      <p>This includes the records that were already delivered.</p>
      <TextField
        label="Since"
        hint={interpreted(since) ?? `A time, or a duration before now: ${TIME_EXAMPLES}`}
        isInvalid={typed !== "" && since === null}
        value={typed}
        onChange={setTyped}
      />
    </Confirm>
  );
}
