import { useState } from "react";
import { Shape } from "../design/Status";
import styles from "./Shell.module.css";

const SHOWN_MAX = 3;
const DISMISSED = "taffrail.open-listeners-seen";

/** Summarizes the first few listeners by node, as in "gateway 1: HTTP at …, KAFKA at …", and counts the rest. */
export function inShort(listeners: string[]): string {
  const byNode = new Map<string, string[]>();
  for (const listener of listeners.slice(0, SHOWN_MAX)) {
    const at = listener.indexOf(": ");
    const node = listener.slice(0, Math.max(0, at));
    byNode.set(node, [...(byNode.get(node) ?? []), at < 0 ? listener : listener.slice(at + 2)]);
  }
  const more = listeners.length - SHOWN_MAX;
  return (
    [...byNode].map(([node, places]) => (node === "" ? "" : `${node}: `) + places.join(", ")).join("; ") +
    (more > 0 ? ` and ${more} more` : "")
  );
}

/** A warning on every page about open listeners. It can be dismissed for the tab, except on the overview and for new listeners. */
export function NetworkStrip({ listeners, isKept }: { listeners: string[]; isKept: boolean }) {
  const all = listeners.join();
  const [seen, setSeen] = useState(() => sessionStorage.getItem(DISMISSED));
  if (listeners.length === 0 || (!isKept && seen === all)) return null;
  const dismiss = () => {
    sessionStorage.setItem(DISMISSED, all);
    setSeen(all);
  };
  return (
    <section className={styles.strip} aria-label="Reachable from the network">
      <Shape signal="warn" size={13} />
      <p title={listeners.join("\n")}>
        <b>Reachable from the network without authentication</b> <span>{inShort(listeners)}</span> Anyone who can
        connect can read, change and delete all data. Bind the listener to 127.0.0.1, or restrict access with a firewall
        or a network policy.
      </p>
      {!isKept && (
        <button type="button" onClick={dismiss}>
          Dismiss
        </button>
      )}
    </section>
  );
}
