import { Shape } from "../design/Status";
import { clock, day } from "../format/times";
import { useLinkStatus } from "../live/useLive";
import styles from "./Shell.module.css";
import { useNow } from "./useNow";

const TICK_MS = 60_000;

/** The time of day, with the date if it is not today. */
export function timeWords(timeMs: number, nowMs: number): string {
  return day(timeMs) === day(nowMs) ? clock(timeMs) : `${day(timeMs)} ${clock(timeMs)}`;
}

/** A banner above every page while the gateway does not respond. */
export function ConnectionLost() {
  const { isLost, heardMs } = useLinkStatus();
  const nowMs = useNow(TICK_MS);
  if (!isLost) return null;
  return (
    <section className={styles.lost} role="alert">
      <Shape signal="bad" size={14} />
      <p>
        <b>No connection to the gateway{heardMs !== null && ` since ${timeWords(heardMs, nowMs)}`}</b>
        <span>
          {heardMs === null ? "No data has been received yet." : "The data shown is from that time."} Reconnecting
          automatically.
        </span>
      </p>
    </section>
  );
}
