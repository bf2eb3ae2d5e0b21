// Delivers events with the signatures of three senders' own libraries: `node senders.js COUNT SECRET GITHUB STRIPE STANDARD`.
// Every fifth event is sent again. Like a sender, it retries until it gets a 2xx, and signs each attempt anew.
import { setTimeout as pause } from "node:timers/promises";
import { sign } from "@octokit/webhooks-methods";
import { Webhook } from "standardwebhooks";
import Stripe from "stripe";

const [count, secret, ...urls] = process.argv.slice(2);
const stripe = new Stripe("unused");

const SIGNERS = [
  async (id, body) => ({ "X-GitHub-Delivery": id, "X-GitHub-Event": "push", "X-Hub-Signature-256": await sign(secret, body) }),
  (_, payload) => ({ "Stripe-Signature": stripe.webhooks.generateTestHeaderString({ payload, secret }) }),
  (id, body, time = new Date()) => ({
    "webhook-id": id,
    "webhook-timestamp": String(Math.floor(time / 1000)),
    "webhook-signature": new Webhook(secret).sign(id, time, body),
  }),
];

const statuses = {};

async function deliver(number) {
  const id = `evt_${number}`;
  const body = JSON.stringify({ id, type: "push", text: "é😀" }, null, 2);
  for (;;) {
    const headers = { "Content-Type": "application/json", ...(await SIGNERS[number % 3](id, body)) };
    const response = await fetch(urls[number % 3], { method: "POST", headers, body });
    const text = await response.text();
    statuses[response.status] = (statuses[response.status] ?? 0) + 1;
    if (response.ok) return;
    if (response.status < 500 && ![409, 429].includes(response.status)) throw new Error(`${id}: ${response.status} ${text}`);
    await pause(200);
  }
}

let next = 0;
await Promise.all(
  Array.from({ length: 32 }, async () => {
    for (let number = next++; number < Number(count); number = next++) {
      // Half of the retries overlap with their originals.
      await Promise.all([deliver(number), number % 10 === 0 && deliver(number)]);
      if (number % 10 === 5) await deliver(number);
    }
  }),
);
console.log(JSON.stringify(statuses));
