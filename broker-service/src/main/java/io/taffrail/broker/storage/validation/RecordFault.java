package io.taffrail.broker.storage.validation;

import org.jspecify.annotations.Nullable;

/**
 * A record that caused its batch to be rejected (KIP-467).
 *
 * @param index its zero-based index in the batch
 * @param message null if many others have been described already
 */
public record RecordFault(int index, @Nullable String message) {}
