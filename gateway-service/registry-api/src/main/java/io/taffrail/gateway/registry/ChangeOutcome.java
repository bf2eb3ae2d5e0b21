package io.taffrail.gateway.registry;

import io.taffrail.schema.rules.RegistryException;

/** The outcome of a change: its result, or a rejection. */
sealed interface ChangeOutcome<T> {

    record Done<T>(T value) implements ChangeOutcome<T> {}

    record Rejected<T>(RegistryException rejection) implements ChangeOutcome<T> {}
}
