import type { HealthProblem, Overview } from "../../api/types";
import { useLive } from "../../live/useLive";
import { mayOnCluster, useSession } from "../../session/session";

/** The cluster's problems. None are known to a user who may not describe the cluster. */
export function useProblems(): HealthProblem[] {
  const overview = useLive<Overview>("overview", {}, { enabled: mayOnCluster(useSession(), "DESCRIBE") });
  return overview.data?.health.details ?? [];
}

export const problemsOfQueue = (problems: HealthProblem[], queue: { topic: string; group: string }): HealthProblem[] =>
  problems.filter(({ page, name, topic }) => page === "queues" && name === queue.group && topic === queue.topic);
