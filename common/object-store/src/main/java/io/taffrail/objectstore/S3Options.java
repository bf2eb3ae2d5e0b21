package io.taffrail.objectstore;

import java.security.cert.Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How to reach a bucket.
 *
 * @param endpoint null for Amazon S3
 * @param authorities the CAs that are trusted for this store only
 */
public record S3Options(
        @Nullable String endpoint,
        String region,
        Credentials credentials,
        Addressing addressing,
        List<Certificate> authorities) {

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
