import { useQuery } from "@tanstack/react-query";
import { prefix } from "../api/gateway";
import { getJson, problemOf, Refused, send } from "../api/http";
import type { Maybe } from "../api/types";

/** What can be done with a resource, under Kafka's names. */
export const OPERATIONS = ["ALL", "READ", "WRITE", "CREATE", "DELETE", "ALTER", "DESCRIBE", "CLUSTER_ACTION", "DESCRIBE_CONFIGS", "ALTER_CONFIGS", "IDEMPOTENT_WRITE", "CREATE_TOKENS", "DESCRIBE_TOKENS"] as const;
export type Operation = (typeof OPERATIONS)[number];

export interface Session {
  /** Whether one must sign in here. */
  isAsked: boolean;
  /** Whether one can do so at a provider of OpenID Connect. */
  hasOpenId: boolean;
  user: Maybe<string>;
  /** What the user may do with the cluster itself. */
  onCluster: Operation[];
  createsTopics: boolean;
  clusterId: Maybe<string>;
  /** Whether the gateway knows workers of Kafka Connect; an older gateway does not say. */
  hasConnect?: boolean;
  /** Whether ACLs apply to the user, so that lists may omit resources. */
  isRestricted?: boolean;
}

/** A user who shows nothing, where that is enough. */
export const ANONYMOUS = "ANONYMOUS";

/** As where no one is asked; so it looks until the gateway has answered. */
const OPEN: Session = { isAsked: false, hasOpenId: false, user: null, onCluster: [...OPERATIONS], createsTopics: true, clusterId: null };

/** Why a user was sent to sign in: `refused` by the provider, or `now`. The router drops it from the address. */
export const signInWord = new URLSearchParams(location.search).get("sign-in");

/** The address that the user opened, without the request to sign in. */
export function linkedAddress(): string {
  const search = new URLSearchParams(location.search);
  if (!search.has("sign-in")) return location.pathname + location.search;
  search.delete("sign-in");
  return location.pathname + (search.size === 0 ? "" : `?${search}`);
}

const RETURN_KEY = "taffrail.returnTo";

/** The identity provider sends the browser back to the first page. */
export const rememberAddress = (): void => sessionStorage.setItem(RETURN_KEY, linkedAddress());

export function returnToRememberedAddress(): void {
  const address = sessionStorage.getItem(RETURN_KEY);
  sessionStorage.removeItem(RETURN_KEY);
  if (address !== null && address !== linkedAddress()) location.replace(address);
}

const PATH = "/ui/v1/session";
export const SESSION_KEY = ["session"];
const STALE_MS = 60_000;

/** Who uses this page, and what that user may do on the cluster. */
export function useSession(): Session {
  return useQuery({ queryKey: SESSION_KEY, queryFn: ({ signal }) => getJson<Session>(PATH, signal), staleTime: STALE_MS }).data ?? OPEN;
}

export const mayOnCluster = (session: Session, operation: Operation): boolean => session.onCluster.includes(operation);

/** Where the browser goes to sign in at the provider. */
export const openIdAddress = (): string => `${prefix}${PATH}/openid/provider`;

/** Signs in; throws what was refused. The browser keeps the session, and no script sees it. */
export async function signIn(username: string, password: string): Promise<void> {
  const response = await fetch(prefix + PATH, { method: "POST", body: new URLSearchParams({ username, password }) });
  if (!response.ok) throw new Refused(await problemOf(response));
}

export async function signOut(): Promise<void> {
  await send("DELETE", PATH);
}
