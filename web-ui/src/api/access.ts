// Users and what they may do, through the public API (docs/guides/authorization.md).
import type { Operation } from "../session/session";
import { type Change, within } from "./admin";
import { getJson } from "./http";

interface Listing<T> {
  data: T[];
}

export interface User {
  user_name: string;
  mechanisms: string[];
}

export interface ApiKey {
  id: string;
  user_name: string;
  /** Only in the answer that makes it. */
  key: string | null;
  expires_at: string | null;
}

export const RESOURCES = ["TOPIC", "GROUP", "CLUSTER", "TRANSACTIONAL_ID", "DELEGATION_TOKEN", "USER"] as const;
export type ResourceType = (typeof RESOURCES)[number];

/** The name of the only resource of the type CLUSTER. */
export const CLUSTER_NAME = "kafka-cluster";

export interface Acl {
  resource_type: ResourceType;
  resource_name: string;
  pattern_type: "LITERAL" | "PREFIXED";
  principal: string;
  host: string;
  operation: Operation;
  permission: "ALLOW" | "DENY";
}

export interface Verdict {
  isAllowed: boolean;
  why: string;
  acls: string[];
}

const listing = async <T>(path: string): Promise<T[]> => (await getJson<Listing<T>>(path)).data;

export const usersOf = (clusterId: string) => listing<User>(within(clusterId, "users"));
export const aclsOf = (clusterId: string) => listing<Acl>(within(clusterId, "acls"));
export const keysOf = (clusterId: string) => listing<ApiKey>(within(clusterId, "api-keys"));

export const setPassword = (clusterId: string, user: string, password: string): Change => ({ method: "PUT", path: within(clusterId, "users", user), body: { password }, isPlanned: true });
export const deleteUser = (clusterId: string, user: string): Change => ({ method: "DELETE", path: within(clusterId, "users", user), isPlanned: true });

export const addAcl = (clusterId: string, acl: Acl): Change => ({ method: "POST", path: within(clusterId, "acls"), body: acl });

export const removeAcl = (clusterId: string, acl: Acl): Change => {
  const { resource_type, resource_name, pattern_type, principal, host, operation, permission } = acl;
  const query = new URLSearchParams({ resource_type, resource_name, pattern_type, principal, host, operation, permission });
  return { method: "DELETE", path: `${within(clusterId, "acls")}?${query.toString()}`, isPlanned: true };
};

export const createKey = (clusterId: string, user: string): Change => ({ method: "POST", path: within(clusterId, "api-keys"), body: { user_name: user } });
export const deleteKey = (clusterId: string, id: string): Change => ({ method: "DELETE", path: within(clusterId, "api-keys", id), isPlanned: true });

/** Whether a user may do that, and why. */
export const verdictOn = (user: string, operation: Operation, type: ResourceType, name: string): Promise<Verdict> =>
  getJson<Verdict>(`/ui/v1/access?${new URLSearchParams({ user, operation, type, name }).toString()}`);
