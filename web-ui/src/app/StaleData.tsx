import { Shape } from "../design/Status";
import { useIsLost, useStaleReason } from "../live/useLive";
import styles from "./Shell.module.css";

/** A warning above every page that shows data which could not be refreshed. */
export function StaleData() {
  const reason = useStaleReason();
  if (useIsLost() || reason === null) return null;
  return (
    <section className={styles.strip} role="status" aria-label="Stale data">
      <Shape signal="warn" size={13} />
      <p>
        <b>Some data on this page is stale</b> The last refresh failed: {reason}
      </p>
    </section>
  );
}
