import { useQuery } from "@tanstack/react-query";
import { CLUSTER_NAME, verdictOn } from "../../api/access";

/** False while it is unknown. */
export function useIsSuperUser(name: string, enabled: boolean): boolean {
  const verdict = useQuery({
    queryKey: ["access", "verdict", name],
    queryFn: () => verdictOn(name, "ALTER", "CLUSTER", CLUSTER_NAME),
    enabled: enabled && name !== "*",
  });
  return verdict.data?.why.includes("(super.users)") === true;
}
