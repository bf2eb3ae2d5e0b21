import type { ReactNode } from "react";
import { useSession } from "../session/session";
import { Empty } from "./Panel";

/** An empty list that the gateway filters by permission: for a restricted user, the resources may exist. */
export function NoneVisible({ things, title, children }: { things: string; title: string; children?: ReactNode }) {
  if (useSession().isRestricted !== true) return <Empty title={title}>{children}</Empty>;
  return <Empty title={`No ${things} that you may see`}>Only those that your permissions cover are listed.</Empty>;
}
