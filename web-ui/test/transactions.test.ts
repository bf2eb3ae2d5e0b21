import { expect, test } from "vitest";
import { abortTransaction, asCurl } from "../src/api/admin";
import type { OpenTransaction } from "../src/api/types";
import { abortCommand, heldRecords, nameOf, stateOf } from "../src/pages/transactions/transactionState";

const open: OpenTransaction = {
  id: "billing 3",
  producerId: "7",
  producerEpoch: 1,
  state: "Ongoing",
  startMs: 0,
  timeoutMs: 60_000,
  partitions: [
    { topic: "orders", partition: 1, startOffset: "5", records: "9007199254740993" },
    { topic: "orders", partition: 2, startOffset: null, records: null },
  ],
};
const hanging: OpenTransaction = { ...open, id: null, state: "Hanging", partitions: open.partitions.slice(0, 1) };

test("a transaction is aborted by its id, and one that hangs in its partition", () => {
  expect(asCurl(abortTransaction("c", open), "http://x")).toBe(
    "curl -X DELETE http://x/v3/clusters/c/transactions/billing%203",
  );
  expect(asCurl(abortTransaction("c", hanging), "http://x")).toBe(
    "curl -X DELETE http://x/v3/clusters/c/topics/orders/partitions/1/transactions/7",
  );
  expect(abortCommand(open)).toBe(`./taffrail transaction abort 'billing 3' --http ${location.origin}`);
  expect(abortCommand(hanging)).toBe(
    `./taffrail transaction abort --topic orders --partition 1 --producer 7 --http ${location.origin}`,
  );
});

test("what it holds back is exact, and unknown numbers count as none", () => {
  expect(heldRecords(open)).toBe(9007199254740993n);
});

test("a hanging transaction has no name but that of its producer, and is a problem", () => {
  expect(nameOf(hanging)).toBe("of producer 7");
  expect(stateOf("Hanging").signal).toBe("bad");
  expect(stateOf("PrepareCommit").words).toBe("committing");
  expect(stateOf("Else")).toEqual({ signal: "off", words: "Else" });
});
