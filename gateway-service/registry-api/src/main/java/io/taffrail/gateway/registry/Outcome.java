package io.taffrail.gateway.registry;

import io.taffrail.schema.rules.Refusal;

/** What became of a change: its answer, or a refusal. */
sealed interface Outcome<T> {

    record Done<T>(T answer) implements Outcome<T> {}

    record Refused<T>(Refusal refusal) implements Outcome<T> {}
}
