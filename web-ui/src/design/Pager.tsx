import { grouped } from "../format/numbers";
import { Button } from "./Controls";
import styles from "./Table.module.css";

interface PagerProps {
  /** The index of the first displayed row. */
  first: number;
  shown: number;
  /** Undefined if the server does not report it. */
  total?: number | undefined;
  /** Null on the first page. */
  onPrevious: (() => void) | null;
  /** Null on the last page. */
  onNext: (() => void) | null;
}

/** Moves through a list. A list with one page has none. */
export function Pager({ first, shown, total, onPrevious, onNext }: PagerProps) {
  if (onPrevious === null && onNext === null) return null;
  const step = (name: string, go: (() => void) | null) => (
    <Button repeats className={go === null ? styles.absent : ""} onClick={() => go?.()}>
      {name}
    </Button>
  );
  return (
    <nav className={styles.pager} aria-label="Pages of the list">
      <span className="soft" aria-live="polite">
        {shown === 0 ? "No more rows" : `${grouped(first + 1)}–${grouped(first + shown)}`}
        {shown > 0 && total !== undefined && ` of ${grouped(total)}`}
      </span>
      {step("Previous", onPrevious)}
      {step("Next", onNext)}
    </nav>
  );
}
