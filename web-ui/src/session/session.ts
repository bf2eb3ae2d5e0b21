import { useQuery } from "@tanstack/react-query";
import { prefix } from "../api/gateway";
import { getJson, problemOf, Refused, send } from "../api/http";
import type { Maybe } from "../api/types";

/** The operations on a resource, under Kafka's names. */
export const OPERATIONS = [
  "ALL",
  "READ",
  "WRITE",
  "CREATE",
  "DELETE",
  "ALTER",
  "DESCRIBE",
  "CLUSTER_ACTION",
  "DESCRIBE_CONFIGS",
  "ALTER_CONFIGS",
  "IDEMPOTENT_WRITE",
  "CREATE_TOKENS",
  "DESCRIBE_TOKENS",
] as const;
export type Operation = (typeof OPERATIONS)[number];

export interface Session {
  /** Whether sign-in is required. */
  isAsked: boolean;
  /** Whether sign-in through an OpenID Connect provider is available. */
  hasOpenId: boolean;
  user: Maybe<string>;
  /** The user's permissions on the cluster resource. */
  onCluster: Operation[];
  createsTopics: boolean;
  clusterId: Maybe<string>;
  /** Whether the gateway is configured with Kafka Connect workers. */
  hasConnect: boolean;
  /** Whether ACLs apply to the user, so that lists may omit resources. */
  isRestricted?: boolean;
}

/** The user without credentials, where none are required. */
export const ANONYMOUS = "ANONYMOUS";

/** The session without authentication, which is assumed until the gateway responds. */
const OPEN: Session = {
  isAsked: false,
  hasOpenId: false,
  user: null,
  onCluster: [...OPERATIONS],
  createsTopics: true,
  clusterId: null,
  hasConnect: false,
};

/** Why the user was sent to sign in: `refused` by the provider, or `now`. The router removes it from the URL. */
export const signInWord = new URLSearchParams(location.search).get("sign-in");

/** The URL that the user opened, without the sign-in parameter. */
export function linkedAddress(): string {
  const search = new URLSearchParams(location.search);
  if (!search.has("sign-in")) return location.pathname + location.search;
  search.delete("sign-in");
  return location.pathname + (search.size === 0 ? "" : `?${search}`);
}

const RETURN_KEY = "taffrail.returnTo";

/** Needed because the identity provider redirects to the start page. */
export const rememberAddress = (): void => sessionStorage.setItem(RETURN_KEY, linkedAddress());

export function returnToRememberedAddress(): void {
  const address = sessionStorage.getItem(RETURN_KEY);
  sessionStorage.removeItem(RETURN_KEY);
  if (address !== null && address !== linkedAddress()) location.replace(address);
}

const PATH = "/ui/v1/session";
export const SESSION_KEY = ["session"];
const STALE_MS = 60_000;

/** The current user, and that user's permissions on the cluster. */
export function useSession(): Session {
  return (
    useQuery({ queryKey: SESSION_KEY, queryFn: ({ signal }) => getJson<Session>(PATH, signal), staleTime: STALE_MS })
      .data ?? OPEN
  );
}

export const mayOnCluster = (session: Session, operation: Operation): boolean => session.onCluster.includes(operation);

/** The URL that starts a sign-in at the provider. */
export const openIdAddress = (): string => `${prefix}${PATH}/openid/provider`;

/** Signs in, or throws the rejection. The browser stores the session where scripts cannot read it. */
export async function signIn(username: string, password: string): Promise<void> {
  const response = await fetch(prefix + PATH, { method: "POST", body: new URLSearchParams({ username, password }) });
  if (!response.ok) throw new Refused(await problemOf(response));
}

export async function signOut(): Promise<void> {
  await send("DELETE", PATH);
}
