import { useEffect, useMemo, useRef, useState } from "react";
import { Button, Copy } from "../../design/Controls";
import styles from "./Record.module.css";

const FIRST_PIECES = 2;
/** The number of chunks to lay out before yielding to input events. */
const PIECES_A_TURN = 12;

interface LongTextProps {
  /** Each call starts from the beginning. */
  pieces: () => Generator<string>;
  label: string;
  /** The formatted total size. */
  size: string;
  copied: () => string;
  /** A hex dump, whose lines are not wrapped. */
  isTable?: boolean;
}

/**
 * A text of any length. The beginning is shown immediately and the rest on request, in chunks of which the browser
 * renders only the visible ones.
 */
export function LongText({ pieces, label, size, copied, isTable = false }: LongTextProps) {
  const begun = useMemo(() => begin(pieces), [pieces]);
  const [more, setMore] = useState<{ of: unknown; shown: string[]; isWhole: boolean }>({
    of: null,
    shown: [],
    isWhole: false,
  });
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), [begun]);
  const isContinued = more.of === begun;
  const shown = isContinued ? more.shown : begun.first;
  const isWhole = isContinued ? more.isWhole : begun.rest === null;

  const showAll = () => {
    const rest = begin(pieces).rest!;
    let held = begun.first;
    const turn = () => {
      const fresh: string[] = [];
      let next = rest.next();
      while (next.done !== true) {
        fresh.push(next.value);
        if (fresh.length === PIECES_A_TURN) break;
        next = rest.next();
      }
      held = [...held, ...fresh];
      setMore({ of: begun, shown: held, isWhole: next.done === true });
      if (next.done !== true) timer.current = setTimeout(turn);
    };
    turn();
  };

  return (
    <div className={styles.long}>
      <pre aria-label={label} tabIndex={0} data-table={isTable}>
        {shown.map((piece, index) => (
          <span key={index}>{piece}</span>
        ))}
      </pre>
      <Copy text={copied}>{isTable ? "Copy as base64" : "Copy"}</Copy>
      {!isWhole && (
        <p>
          Only the beginning is shown.{" "}
          <Button onClick={showAll} isBusy={isContinued}>
            {isContinued ? "Showing …" : `Show all (${size})`}
          </Button>
        </p>
      )}
    </div>
  );
}

/**
 * The first chunks, and a generator for the rest. It looks one chunk ahead, so that "all" is offered only if there is
 * more.
 */
function begin(pieces: () => Generator<string>): { first: string[]; rest: Generator<string> | null } {
  const all = pieces();
  const first: string[] = [];
  while (first.length < FIRST_PIECES) {
    const next = all.next();
    if (next.done === true) return { first, rest: null };
    first.push(next.value);
  }
  const ahead = all.next();
  if (ahead.done === true) return { first, rest: null };
  return {
    first,
    rest: (function* rest() {
      yield ahead.value;
      yield* all;
    })(),
  };
}
