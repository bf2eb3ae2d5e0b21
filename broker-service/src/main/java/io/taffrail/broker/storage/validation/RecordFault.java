package io.taffrail.broker.storage.validation;

import org.jspecify.annotations.Nullable;

/**
 * A record for which its batch was refused (KIP-467).
 *
 * @param index its place in the batch, from 0
 * @param message null where many others have been described already
 */
public record RecordFault(int index, @Nullable String message) {}
