package io.taffrail.protocol.wire;

import org.jspecify.annotations.Nullable;

/** The result of a {@link ChangeApiKeyRequest}. Version 0: error code (0 none), nullable text. */
public record ChangeApiKeyResponse(short errorCode, @Nullable String errorMessage)
        implements FieldMessage {}
