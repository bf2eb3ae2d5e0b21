// Users and their permissions, through the public API (docs/guides/authorization.md).
import type { Operation } from "../session/session";
import { within } from "./admin";
import type { Change } from "./change";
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
  /** Only in the response that creates the key. */
  key: string | null;
  expires_at: string | null;
  label?: string;
  last_used_at?: string | null;
}

export interface UserGroup {
  group_name: string;
  members: string[];
}

export interface QuotaEntity {
  user?: string | null;
  client_id?: string | null;
  ip?: string | null;
}

export interface Quota extends QuotaEntity {
  quotas: Record<string, number>;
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

/** Other administrators change users and keys too. */
export const ACCESS_REFRESH_MS = 5_000;

const listing = async <T>(path: string): Promise<T[]> => (await getJson<Listing<T>>(path)).data;

export const usersOf = (clusterId: string) => listing<User>(within(clusterId, "users"));
export const aclsOf = (clusterId: string) => listing<Acl>(within(clusterId, "acls"));
export const keysOf = (clusterId: string) => listing<ApiKey>(within(clusterId, "api-keys"));
export const keysOfUser = (clusterId: string, user: string) =>
  listing<ApiKey>(`${within(clusterId, "api-keys")}?${new URLSearchParams({ user }).toString()}`);
export const userGroupsOf = (clusterId: string) => listing<UserGroup>(within(clusterId, "user-groups"));
export const quotasOf = (clusterId: string) => listing<Quota>(within(clusterId, "quotas"));

export const ownQuotas = (clusterId: string) => listing<Quota>(within(clusterId, "account", "quotas"));

export const addUser = (clusterId: string, user: string, password: string): Change => ({
  method: "PUT",
  path: `${within(clusterId, "users", user)}?create_only=true`,
  body: { password },
  isPlanned: true,
});
export const changeOwnPassword = (clusterId: string, current: string, password: string): Change => ({
  method: "POST",
  path: within(clusterId, "account", "password"),
  body: { current_password: current, password },
});
export const setPassword = (clusterId: string, user: string, password: string): Change => ({
  method: "PUT",
  path: within(clusterId, "users", user),
  body: { password },
  isPlanned: true,
});
export const deleteUser = (clusterId: string, user: string): Change => ({
  method: "DELETE",
  path: within(clusterId, "users", user),
  isPlanned: true,
});

export const addMember = (clusterId: string, group: string, user: string): Change => ({
  method: "PUT",
  path: within(clusterId, "user-groups", group, "members", user),
  isPlanned: true,
});
export const removeMember = (clusterId: string, group: string, user: string): Change => ({
  method: "DELETE",
  path: within(clusterId, "user-groups", group, "members", user),
  isPlanned: true,
});

/** A null value removes the quota. */
export const setQuota = (clusterId: string, entity: QuotaEntity, name: string, value: number | null): Change => ({
  method: "POST",
  path: within(clusterId, "quotas:alter"),
  body: { ...entity, quotas: { [name]: value } },
  isPlanned: true,
});

export const addAcls = (clusterId: string, acls: Acl[]): Change => ({
  method: "POST",
  path: within(clusterId, "acls:batch"),
  body: { data: acls },
});

export const removeAcl = (clusterId: string, acl: Acl): Change => {
  const { resource_type, resource_name, pattern_type, principal, host, operation, permission } = acl;
  const query = new URLSearchParams({
    resource_type,
    resource_name,
    pattern_type,
    principal,
    host,
    operation,
    permission,
  });
  return { method: "DELETE", path: `${within(clusterId, "acls")}?${query.toString()}`, isPlanned: true };
};

export const createKey = (clusterId: string, user: string, label: string, expiresAt: string | null): Change => ({
  method: "POST",
  path: within(clusterId, "api-keys"),
  body: {
    user_name: user,
    ...(label === "" ? {} : { label }),
    ...(expiresAt === null ? {} : { expires_at: expiresAt }),
  },
});
export const deleteKey = (clusterId: string, id: string): Change => ({
  method: "DELETE",
  path: within(clusterId, "api-keys", id),
  isPlanned: true,
});

/** Whether a user is authorized for an operation, and why. */
export const verdictOn = (
  user: string,
  operation: Operation,
  type: ResourceType,
  name: string,
  host = "127.0.0.1",
): Promise<Verdict> =>
  getJson<Verdict>(`/ui/v1/access?${new URLSearchParams({ user, operation, type, name, host }).toString()}`);
