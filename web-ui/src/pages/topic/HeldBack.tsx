import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { getJson } from "../../api/http";
import type { TransactionPage } from "../../api/types";
import { Notice } from "../../design/Panel";
import { plural } from "../../format/numbers";
import { pathOf } from "../../live/feeds";

const REFRESH_MS = 5_000;

/** Most transactions are shorter, and cause no noticeable delay. */
const OPEN_MS_MIN = 1_000;

/** Explains why acknowledged records are missing: the dashboard reads only committed ones. */
export function HeldBack({ topic }: { topic: string }) {
  const open = useQuery({
    queryKey: ["held back", topic],
    queryFn: async ({ signal }) => {
      const { items } = await getJson<TransactionPage>(pathOf("transactions", {}), signal);
      return items.filter(
        ({ startMs, partitions }) =>
          Date.now() - startMs >= OPEN_MS_MIN && partitions.some((held) => held.topic === topic),
      ).length;
    },
    refetchInterval: REFRESH_MS,
    gcTime: 0,
  });
  if (open.data === undefined || open.data === 0) return null;
  return (
    <Notice>
      This topic has {plural(open.data, "open transaction")}. Records from the start of a transaction onwards are held
      back until it commits or aborts. <Link to="/transactions">View transactions</Link>
    </Notice>
  );
}
