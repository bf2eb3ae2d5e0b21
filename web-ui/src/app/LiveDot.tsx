import { useLinkStatus, useStaleReason } from "../live/useLive";
import styles from "./Shell.module.css";
import { useNow } from "./useNow";

const TICK_MS = 500;

/** Shows the age of the data. */
export function LiveDot() {
  const { state, heardMs, isLost } = useLinkStatus();
  const isStale = useStaleReason() !== null;
  const nowMs = useNow(TICK_MS);
  const ageMs = heardMs === null ? null : Math.max(0, nowMs - heardMs);
  const words = isLost
    ? "no connection"
    : isStale
      ? "some data is stale"
      : state === "polling"
        ? "polling every 2 s"
        : ageMs === null
          ? "connecting"
          : state === "live"
            ? `live, ${(ageMs / 1000).toFixed(1)} s old`
            : "reconnecting";
  return (
    <span
      className={styles.live}
      data-look={isLost ? "lost" : isStale ? "polling" : state}
      title="Time since the last message from the gateway"
    >
      <i aria-hidden="true" />
      <span>{words}</span>
    </span>
  );
}
