// The shop's routes. A real shop would take the customer from its session, not from the query.
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";

const ITEMS = ["tea", "coffee", "cake"];
const invalid = (message) => ({ status: 400, body: `${message}\n` });

function forCustomer(route) {
  return (query) => {
    const customer = query.get("customer") ?? "";
    return /^[a-z]{1,20}$/.test(customer) ? route(customer, query) : invalid(`invalid customer "${customer}": use 1 to 20 lowercase letters`);
  };
}

export function shop(taffrail, gateway, issueToken) {
  const page = readFileSync(new URL("index.html", import.meta.url), "utf8").replaceAll("GATEWAY_URL", gateway);
  return {
    "GET /": () => ({ type: "text/html", body: page }),

    // The gateway sends the holder of this token only the records with the customer's key.
    "GET /token": forCustomer(async (customer) => ({ body: (await issueToken({ topic: "orders", key: customer, expires_in: 60 })).token })),

    "POST /orders": forCustomer(async (customer, query) => {
      const item = query.get("item");
      if (!ITEMS.includes(item)) return invalid(`unknown item "${item}": use ${ITEMS.join(", ")}`);
      await taffrail.produce("orders", { key: customer, value: { id: randomUUID(), item, status: "placed" } });
      return { status: 201, body: `${customer} ordered ${item}\n` };
    }),
  };
}
