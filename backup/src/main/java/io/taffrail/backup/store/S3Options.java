package io.taffrail.backup.store;

import org.jspecify.annotations.Nullable;

/**
 * How to reach a bucket.
 *
 * @param endpoint null for Amazon S3
 */
public record S3Options(@Nullable String endpoint, String region, Credentials credentials) {

    /** The source is explicit, because the SDK's default chain would query a metadata service. */
    public enum Credentials {
        environment,
        profile,
        web_identity,
        container,
        instance
    }
}
