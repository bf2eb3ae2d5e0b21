import { useMemo, useSyncExternalStore } from "react";

function useMedia(condition: string): boolean {
  const query = useMemo(() => window.matchMedia(condition), [condition]);
  return useSyncExternalStore(
    (notify) => {
      query.addEventListener("change", notify);
      return () => query.removeEventListener("change", notify);
    },
    () => query.matches,
  );
}

/** From this width on, a record fits next to the list. */
export const useWide = (): boolean => useMedia("(min-width: 1100px)");

/** A phone in portrait orientation. */
export const useNarrow = (): boolean => useMedia("(max-width: 600px)");
