import { useEffect, useState } from "react";

const WAIT_MS = 300;

/** The text, debounced until typing pauses. */
export function useSettled(text: string, waitMs = WAIT_MS): string {
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), waitMs);
    return () => clearTimeout(timer);
  }, [text, waitMs]);
  return settled;
}
