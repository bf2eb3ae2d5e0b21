import { useSyncExternalStore } from "react";

function useMedia(query: MediaQueryList): boolean {
  return useSyncExternalStore(
    (tell) => {
      query.addEventListener("change", tell);
      return () => query.removeEventListener("change", tell);
    },
    () => query.matches,
  );
}

/** From this width on, a record fits next to the list. */
const wide = window.matchMedia("(min-width: 1100px)");
export const useWide = (): boolean => useMedia(wide);

/** A phone in portrait orientation. */
const narrow = window.matchMedia("(max-width: 600px)");
export const useNarrow = (): boolean => useMedia(narrow);
