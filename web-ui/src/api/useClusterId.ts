import { useLive } from "../live/useLive";
import { useSession } from "../session/session";
import type { Overview } from "./types";

/** The cluster id, which every v3 API path contains; undefined until it is known. */
export function useClusterId(): string | undefined {
  const { clusterId } = useSession();
  const overview = useLive<Overview>("overview", {}, { enabled: clusterId == null });
  return clusterId ?? overview.data?.clusterId;
}
