import { type RefObject, useEffect, useState } from "react";
import styles from "./Table.module.css";

/** Put it first in an element that scrolls sideways. Phones hide the scroll bar, so nothing else shows that there is more. */
export function SidewaysHint({ of }: { of: RefObject<HTMLElement | null> }) {
  const [overflows, setOverflows] = useState(false);
  useEffect(() => {
    const box = of.current;
    if (box === null) return undefined;
    const observer = new ResizeObserver(() => setOverflows(box.scrollWidth > box.clientWidth + 1));
    for (const element of [box, ...box.children]) observer.observe(element);
    return () => observer.disconnect();
  }, [of]);
  return (
    overflows && (
      <p className={styles.sideways} data-sideways>
        Scroll sideways for more <span aria-hidden="true">→</span>
      </p>
    )
  );
}
