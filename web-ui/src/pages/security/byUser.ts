import type { Acl, ApiKey, User } from "../../api/access";

const USER = "User:";

/** A user with a password, an ACL or a key. */
export interface Person {
  name: string;
  hasPassword: boolean;
  acls: Acl[];
  keys: ApiKey[];
}

/** All that is known of each user; `*` stands for everybody. */
export function byUser(users: User[], acls: Acl[], keys: ApiKey[]): Person[] {
  const people = new Map<string, Person>();
  const person = (name: string): Person => {
    const known = people.get(name) ?? { name, hasPassword: false, acls: [], keys: [] };
    people.set(name, known);
    return known;
  };
  for (const user of users) person(user.user_name).hasPassword = true;
  for (const acl of acls) person(acl.principal.startsWith(USER) ? acl.principal.slice(USER.length) : acl.principal).acls.push(acl);
  for (const key of keys) person(key.user_name).keys.push(key);
  return [...people.values()].toSorted((left, right) => left.name.localeCompare(right.name));
}

/** An ACL's resource in words: "topics with prefix ord". */
export function resourceWords({ resource_type: type, resource_name: name, pattern_type: pattern }: Pick<Acl, "resource_type" | "resource_name" | "pattern_type">): string {
  if (type === "CLUSTER") return "the cluster";
  const kind = type.toLowerCase().replaceAll("_", " ");
  if (pattern === "PREFIXED") return `${kind}s with prefix ${name}`;
  return name === "*" ? `all ${kind}s` : `${kind} ${name}`;
}
