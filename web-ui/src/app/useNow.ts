import { useEffect, useState } from "react";

/** The current time, updated at the given interval. */
export function useNow(everyMs: number): number {
  const [nowMs, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), everyMs);
    return () => clearInterval(timer);
  }, [everyMs]);
  return nowMs;
}

/** The time with which a typed time of day is compared. It is updated sooner than a dialog requests its plan. */
export const useExactNow = (): number => useNow(200);
