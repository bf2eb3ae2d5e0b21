package io.taffrail.backup.store;

import org.jspecify.annotations.Nullable;

/**
 * How to reach a bucket.
 *
 * @param endpoint null for Amazon S3
 */
public record S3Options(
        @Nullable String endpoint, String region, Credentials credentials, Addressing addressing) {

    /** Whether the bucket is part of a request's path, or of its host name. */
    public enum Addressing {
        path,
        virtual
    }

    /** The source is explicit, because the SDK's default chain would query a metadata service. */
    public enum Credentials {
        environment,
        profile,
        web_identity,
        container,
        instance
    }
}
