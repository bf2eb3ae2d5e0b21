package io.taffrail.gateway.registry;

import io.taffrail.schema.rules.Refusal;

/** The outcome of a change: its result, or a rejection. */
sealed interface Outcome<T> {

    record Done<T>(T answer) implements Outcome<T> {}

    record Refused<T>(Refusal refusal) implements Outcome<T> {}
}
