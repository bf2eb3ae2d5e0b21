import type { Acl, ApiKey, User, UserGroup } from "../../api/access";

const USER = "User:";
const GROUP = "Group:";

/** A user with a password, an ACL, a key or a group. */
export interface Person {
  name: string;
  hasPassword: boolean;
  acls: Acl[];
  keys: ApiKey[];
  groups: string[];
}

/** A group with members, or one that only ACLs name because its members come from a token claim. */
export interface Group {
  name: string;
  members: string[];
  acls: Acl[];
}

/** The user or group that a principal names. */
export const namedBy = (principal: string): { user: string } | { group: string } =>
  principal.startsWith(GROUP)
    ? { group: principal.slice(GROUP.length) }
    : { user: principal.startsWith(USER) ? principal.slice(USER.length) : principal };

/** Collects the password, ACLs, keys and groups of each user. `*` stands for all users. */
export function byUser(users: User[], acls: Acl[], keys: ApiKey[], groups: UserGroup[] = []): Person[] {
  const people = new Map<string, Person>();
  const person = (name: string): Person => {
    const known = people.get(name) ?? { name, hasPassword: false, acls: [], keys: [], groups: [] };
    people.set(name, known);
    return known;
  };
  for (const user of users) person(user.user_name).hasPassword = true;
  for (const acl of acls) {
    const named = namedBy(acl.principal);
    if ("user" in named) person(named.user).acls.push(acl);
  }
  for (const group of groups) for (const member of group.members) person(member).groups.push(group.group_name);
  for (const key of keys) person(key.user_name).keys.push(key);
  return [...people.values()].toSorted((left, right) => left.name.localeCompare(right.name));
}

export function byGroup(groups: UserGroup[], acls: Acl[]): Group[] {
  const all = new Map<string, Group>(
    groups.map(({ group_name: name, members }) => [name, { name, members, acls: [] }]),
  );
  for (const acl of acls) {
    const named = namedBy(acl.principal);
    if (!("group" in named)) continue;
    const group = all.get(named.group) ?? { name: named.group, members: [], acls: [] };
    group.acls.push(acl);
    all.set(group.name, group);
  }
  return [...all.values()].toSorted((left, right) => left.name.localeCompare(right.name));
}

/** The ACLs that contain every word of the query, in any column. */
export function matching(acls: Acl[], query: string): Acl[] {
  const words = query.toLowerCase().split(/\s+/);
  return acls.filter((acl) => {
    const text = `${acl.principal} ${acl.permission} ${acl.operation} ${resourceWords(acl)} ${acl.host}`.toLowerCase();
    return words.every((word) => text.includes(word));
  });
}

/** Describes an ACL's resource: "topics with prefix ord". */
export function resourceWords({
  resource_type: type,
  resource_name: name,
  pattern_type: pattern,
}: Pick<Acl, "resource_type" | "resource_name" | "pattern_type">): string {
  if (type === "CLUSTER") return "the cluster";
  const kind = type.toLowerCase().replaceAll("_", " ");
  if (pattern === "PREFIXED") return `${kind}s with prefix ${name}`;
  return name === "*" ? `all ${kind}s` : `${kind} ${name}`;
}
