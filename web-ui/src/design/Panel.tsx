import type { ReactNode } from "react";
import type { Problem } from "../api/types";
import styles from "./Panel.module.css";
import { Shape } from "./Status";

/** A titled panel. Content that is too wide scrolls inside it. */
export function Panel(props: {
  title?: ReactNode;
  note?: ReactNode;
  actions?: ReactNode;
  children: ReactNode;
  flush?: boolean;
  wide?: boolean;
}) {
  const { title, note, actions, children, flush = false, wide = false } = props;
  return (
    <section className={`${styles.panel} ${wide ? styles.wide : ""}`}>
      {(title !== undefined || actions !== undefined) && (
        <header className={styles.head}>
          {title !== undefined && <h2>{title}</h2>}
          {note !== undefined && <span className={styles.note}>{note}</span>}
          {actions !== undefined && <div className={styles.actions}>{actions}</div>}
        </header>
      )}
      <div className={flush ? styles.flush : styles.body}>{children}</div>
    </section>
  );
}

/** The header of a page: its title, a one-line description, and its actions. */
export function PageHead(props: { title: ReactNode; children?: ReactNode; actions?: ReactNode }) {
  return (
    <div className={styles.pageHead}>
      <div className={styles.pageTitle}>
        <h1>{props.title}</h1>
        {props.children !== undefined && <div className={styles.pageNote}>{props.children}</div>}
      </div>
      {props.actions !== undefined && <div className={styles.actions}>{props.actions}</div>}
    </div>
  );
}

/** An empty state, with a suggested action. */
export function Empty({ title, children }: { title: string; children?: ReactNode }) {
  return (
    <div className={styles.empty}>
      <p className={styles.emptyTitle}>{title}</p>
      {children !== undefined && <div className="soft">{children}</div>}
    </div>
  );
}

export function ProblemNote({ problem }: { problem: Problem }) {
  return (
    <div className={styles.problem} role="alert">
      <Shape signal="bad" size={11} />
      <div>
        <strong>{problem.title}</strong>
        <p>{problem.detail}</p>
      </div>
    </div>
  );
}

/** A limit or a condition that the user must know to interpret the page. */
export function Notice({ children }: { children: ReactNode }) {
  return (
    <p className={styles.notice}>
      <Shape signal="warn" size={11} /> {children}
    </p>
  );
}

/** A placeholder for data that is loading, which prevents layout shift. */
export function Loading({ rows = 6 }: { rows?: number }) {
  return (
    <div className={styles.loading} role="status" aria-label="loading">
      {Array.from({ length: rows }, (_, row) => (
        <span key={row} style={{ width: `${92 - ((row * 37) % 45)}%` }} />
      ))}
    </div>
  );
}

/** A row of values, each with a small label above it. */
export function Facts({ children }: { children: ReactNode }) {
  return <dl className={styles.facts}>{children}</dl>;
}

export function Fact({ name, children, title }: { name: string; children: ReactNode; title?: string }) {
  return (
    <div title={title}>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}
