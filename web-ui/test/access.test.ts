import { describe, expect, it } from "vitest";
import { type Acl, removeAcl } from "../src/api/access";
import { byUser, resourceWords } from "../src/pages/security/byUser";

const acl = (change: Partial<Acl>): Acl => ({ resource_type: "TOPIC", resource_name: "orders", pattern_type: "LITERAL", principal: "User:alice", host: "*", operation: "READ", permission: "ALLOW", ...change });

describe("who is known to the cluster", () => {
  it("has a password, an ACL or a key", () => {
    const everybody = acl({ principal: "User:*" });
    const people = byUser([{ user_name: "carol", mechanisms: ["SCRAM-SHA-256"] }], [acl({}), everybody], [{ id: "k", user_name: "alice", key: null, expires_at: null }]);
    expect(people.map(({ name, hasPassword, acls, keys }) => [name, hasPassword, acls.length, keys.length])).toEqual([
      ["*", false, 1, 0],
      ["alice", false, 1, 1],
      ["carol", true, 0, 0],
    ]);
  });
});

describe("an ACL", () => {
  it.each([
    [{}, "topic orders"],
    [{ resource_name: "*" }, "all topics"],
    [{ pattern_type: "PREFIXED" as const }, "topics with prefix orders"],
    [{ resource_type: "CLUSTER" as const, resource_name: "kafka-cluster" }, "the cluster"],
  ])("%j is about %s", (change, words) => expect(resourceWords(acl(change))).toBe(words));

  it("is removed alone", () => {
    expect(removeAcl("c", acl({})).path).toBe("/v3/clusters/c/acls?resource_type=TOPIC&resource_name=orders&pattern_type=LITERAL&principal=User%3Aalice&host=*&operation=READ&permission=ALLOW");
  });
});
