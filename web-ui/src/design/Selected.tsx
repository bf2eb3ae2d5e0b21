import type { ReactNode } from "react";
import styles from "./Panel.module.css";

const reveal = (element: HTMLElement | null): void => element?.firstElementChild?.scrollIntoView({ block: "nearest" });

/** The panels of a list's selected row. The first one scrolls into view when it appears. */
export function Selected({ label, children }: { label: string; children: ReactNode }) {
  return (
    <section ref={reveal} className={styles.selected} aria-label={label}>
      {children}
    </section>
  );
}
