import { useState } from "react";

/** `crypto.randomUUID` does not exist over plain HTTP. */
export const newIdempotencyKey = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");

type KeyedSend = <T>(request: unknown, send: (header: Record<string, string>) => Promise<T>) => Promise<T>;

/**
 * Gives a write an `Idempotency-Key`, which an equal request reuses until one succeeds. A retry after a lost response then
 * stores nothing twice, and sending the same record again after a success stores it again.
 */
export function keyedSender(): KeyedSend {
  const unconfirmed = new Map<string, string>();
  return async (request, send) => {
    const identity = JSON.stringify(request);
    const key = unconfirmed.get(identity) ?? newIdempotencyKey();
    unconfirmed.set(identity, key);
    const response = await send({ "Idempotency-Key": key });
    unconfirmed.delete(identity);
    return response;
  };
}

export const useKeyedSend = (): KeyedSend => useState(keyedSender)[0];
