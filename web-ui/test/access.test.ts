import { describe, expect, it } from "vitest";
import { type Acl, removeAcl } from "../src/api/access";
import { byGroup, byUser, matching, resourceWords } from "../src/pages/security/byUser";
import { grantsOf } from "../src/pages/security/presets";

const acl = (change: Partial<Acl>): Acl => ({
  resource_type: "TOPIC",
  resource_name: "orders",
  pattern_type: "LITERAL",
  principal: "User:alice",
  host: "*",
  operation: "READ",
  permission: "ALLOW",
  ...change,
});

describe("who is known to the cluster", () => {
  it("has a password, an ACL or a key", () => {
    const everybody = acl({ principal: "User:*" });
    const people = byUser(
      [{ user_name: "carol", mechanisms: ["SCRAM-SHA-256"] }],
      [acl({}), everybody],
      [{ id: "k", user_name: "alice", key: null, expires_at: null }],
    );
    expect(people.map(({ name, hasPassword, acls, keys }) => [name, hasPassword, acls.length, keys.length])).toEqual([
      ["*", false, 1, 0],
      ["alice", false, 1, 1],
      ["carol", true, 0, 0],
    ]);
  });
});

describe("a group", () => {
  const acls = [acl({}), acl({ principal: "Group:payments" })];

  it("is listed apart from the users, even if only an ACL names it", () => {
    const groups = [{ group_name: "audit", members: ["bob"] }];
    expect(byGroup(groups, acls).map((group) => [group.name, group.members, group.acls.length])).toEqual([
      ["audit", ["bob"], 0],
      ["payments", [], 1],
    ]);
    expect(byUser([], acls, [], groups).map((user) => [user.name, user.groups])).toEqual([
      ["alice", []],
      ["bob", ["audit"]],
    ]);
  });

  it("is found by a search of the ACLs", () => expect(matching(acls, "ORDERS group:")).toEqual([acls[1]]));
});

describe("a preset", () => {
  it("covers the webhooks of exactly its topics", () => {
    expect(grantsOf("webhook", { topic: "pay" }, "LITERAL").at(-1)?.resource_name).toBe("webhook:pay:");
    expect(grantsOf("webhook", { topic: "pay" }, "PREFIXED").at(-1)?.resource_name).toBe("webhook:pay");
    expect(grantsOf("webhook", { topic: "*" }, "LITERAL").at(-1)?.resource_name).toBe("webhook:");
  });

  it("grants nothing until its required names are given", () =>
    expect(grantsOf("consumer", { topic: "orders" }, "LITERAL")).toEqual([]));

  it("omits an optional resource without a name", () =>
    expect(grantsOf("producer", { topic: "orders" }, "LITERAL").map((grant) => grant.operation)).toEqual([
      "WRITE",
      "CREATE",
    ]));

  it("never treats an application id as a prefix of other ids", () => {
    const resources = new Set(grantsOf("streams", { application: "app", topic: "in" }, "PREFIXED").map(resourceWords));
    expect([...resources]).toEqual([
      "topics with prefix in",
      "topics with prefix app-",
      "group app",
      "transactional ids with prefix app-",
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
    expect(removeAcl("c", acl({})).path).toBe(
      "/v3/clusters/c/acls?resource_type=TOPIC&resource_name=orders&pattern_type=LITERAL&principal=User%3Aalice&host=*&operation=READ&permission=ALLOW",
    );
  });
});
