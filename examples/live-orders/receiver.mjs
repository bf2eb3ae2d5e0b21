// The webhook receiver: notes a mail for each finished order. It checks signatures as Standard Webhooks specifies.
import { createHmac, timingSafeEqual } from "node:crypto";

const AGE_S_MAX = 300;
const BODY_BYTES_MAX = 65_536;

function isAuthentic(secret, headers, body) {
  const timestamp = headers["webhook-timestamp"];
  // An old request may be a replay.
  if (!(Math.abs(Date.now() / 1000 - Number(timestamp)) <= AGE_S_MAX)) return false;
  const hmac = createHmac("sha256", Buffer.from(secret.slice("whsec_".length), "base64"));
  const expected = Buffer.from(`v1,${hmac.update(`${headers["webhook-id"]}.${timestamp}.`).update(body).digest("base64")}`);
  // There are several signatures while a secret is being rotated.
  const signatures = (headers["webhook-signature"] ?? "").split(" ").map((signature) => Buffer.from(signature));
  return signatures.some((signature) => signature.length === expected.length && timingSafeEqual(signature, expected));
}

export function receiver(secret) {
  // By webhook-id, because a request can arrive twice.
  const mails = new Map();
  return {
    "POST /mail": async (_, request) => {
      let body = Buffer.alloc(0);
      for await (const chunk of request) {
        body = Buffer.concat([body, chunk]);
        if (body.length > BODY_BYTES_MAX) return { status: 413, body: `the body exceeds ${BODY_BYTES_MAX} bytes\n` };
      }
      if (!isAuthentic(secret, request.headers, body)) return { status: 401, body: "the signature is invalid\n" };
      const { key, value: order } = JSON.parse(body);
      if (["shipped", "cancelled"].includes(order?.status)) mails.set(request.headers["webhook-id"], `To ${key}: your ${order.item} was ${order.status}\n`);
      return { status: 204 };
    },

    "GET /mail": () => ({ body: [...mails.values()].toSorted().join("") }),
  };
}
