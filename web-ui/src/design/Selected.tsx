import type { ReactNode } from "react";
import styles from "./Panel.module.css";

const USER_INPUT = ["wheel", "pointerdown", "keydown"];

/** The first panel grows as its data arrives, so it is kept in view until the user does something else. */
function reveal(section: HTMLElement): () => void {
  const observer = new ResizeObserver(() => section.firstElementChild?.scrollIntoView({ block: "nearest" }));
  const listening = new AbortController();
  const stop = () => {
    observer.disconnect();
    listening.abort();
  };
  observer.observe(section);
  for (const type of USER_INPUT)
    addEventListener(type, stop, { signal: listening.signal, capture: true, passive: true });
  return stop;
}

/** The panels of a list's selected row, which scroll into view. Give it the row's `key`. */
export function Selected({ label, children }: { label: string; children: ReactNode }) {
  return (
    <section ref={reveal} className={styles.selected} aria-label={label}>
      {children}
    </section>
  );
}
