import { afterEach, describe, expect, it, vi } from "vitest";
import { carryOut, deleteTopic, electPreferred } from "../src/api/admin";
import { dryRun } from "../src/api/plan";
import { deleteSchemas } from "../src/api/schemas";

/** Responds to every request in the same way, and returns the list of requests. */
function gateway(status: number, body: object): string[] {
  const requests: string[] = [];
  vi.stubGlobal("fetch", async (path: string, { method }: RequestInit) => {
    requests.push(`${method} ${path}`);
    return new Response(JSON.stringify(body), { status });
  });
  return requests;
}

afterEach(() => vi.unstubAllGlobals());

describe("a dry run", () => {
  it("never reaches a route of a gateway that would apply it", async () => {
    const requests = gateway(404, { detail: "unknown cluster" });
    await expect(dryRun(deleteTopic("c1", "orders"))).rejects.toThrow("unknown cluster");
    await expect(dryRun(deleteSchemas("orders-value", null, false))).rejects.toThrow("unknown cluster");
    expect(requests).toEqual(["DELETE /v3/clusters/local/topics/orders?dry_run=true", "GET /v3/clusters/local"]);
  });
});

describe("a partial failure", () => {
  it("is an error that names the failed partitions", async () => {
    gateway(207, {
      data: [
        { topic_name: "t", partition_id: 0, error_code: 200, message: null },
        { topic_name: "t", partition_id: 1, error_code: 409, message: "not in sync" },
      ],
    });
    await expect(carryOut(electPreferred("c1"))).rejects.toMatchObject({
      problem: { title: "1 of 2 changes failed; the others were applied", detail: "t-1: not in sync" },
    });
  });
});
