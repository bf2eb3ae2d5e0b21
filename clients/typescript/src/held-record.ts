import type { CommittedRecord, PartitionOffset, TopicRecord } from "./api.js";
import type { Membership } from "./membership.js";
import { type AddressedRecord, recordsField } from "./new-record.js";

/** @internal The record that a group member's loop is processing. It is committed once, with or without results. */
export class HeldRecord {
  readonly #member: Membership;
  readonly #group: string;
  readonly #record: TopicRecord;
  readonly #last: PartitionOffset;
  /** False while a transaction may still start: before the first one, and after a rejected one. */
  #isTaken = false;
  #transaction: Promise<unknown> | undefined;

  /** @param offset the last offset that its commit covers */
  constructor(member: Membership, group: string, record: TopicRecord, offset: number | bigint) {
    this.#member = member;
    this.#group = group;
    this.#record = record;
    this.#last = { topic: record.topic, partition: record.partition, offset };
  }

  async commit(): Promise<void> {
    if (this.#isTaken && this.#transaction) return void (await this.#transaction);
    this.#isTaken = true;
    this.#transaction = undefined;
    const error = await this.#member.commit(this.#last);
    if (error) throw error;
  }

  transact(records: readonly AddressedRecord[]): Promise<CommittedRecord[] | null> {
    if (this.#isTaken) throw new TypeError("the record is already committed: write all its results in one transaction");
    this.#isTaken = true;
    return (this.#transaction = this.#send(records));
  }

  /** Commits it unless it has a transaction. Throws that one's error, so that its results are not skipped by accident. */
  async finish(): Promise<void> {
    if (this.#transaction) await this.#transaction;
    else void this.#member.commit(this.#last);
  }

  async #send(records: readonly AddressedRecord[]): Promise<CommittedRecord[] | null> {
    try {
      const field = recordsField(records);
      return this.#member.owns(this.#record) ? await this.#member.transact(field, this.#group, this.#last) : null;
    } catch (error) {
      this.#isTaken = false;
      throw error;
    }
  }
}
