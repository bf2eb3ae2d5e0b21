import { useQueryClient } from "@tanstack/react-query";
import { WEBHOOKS_KEY } from "../../api/webhooks";

/** Returns a function that reads all displayed webhooks, targets and attempts again. */
export function useRefresh(): () => void {
  const cache = useQueryClient();
  return () => void cache.invalidateQueries({ queryKey: WEBHOOKS_KEY });
}
