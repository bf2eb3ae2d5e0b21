package io.taffrail.broker.app;

import io.taffrail.objectstore.GivenS3Options;
import io.taffrail.objectstore.Purpose;
import io.taffrail.objectstore.S3Options;
import io.taffrail.objectstore.StoreException;
import io.taffrail.objectstore.StoreLocation;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The object store of tiered topics, under {@code taffrail.storage}. docs/reference/settings.md
 * shows these comments.
 *
 * @param url the store, as {@code s3://BUCKET/PREFIX}, or as {@code file:///PATH} on a file system
 *     that all brokers share
 * @param s3Endpoint the address of an S3-compatible server; defaults to {@code AWS_ENDPOINT_URL},
 *     or Amazon S3
 * @param s3Region the bucket's region; defaults to {@code AWS_REGION}, or {@code us-east-1}
 * @param s3Credentials the source of credentials: {@code environment} ({@code AWS_ACCESS_KEY_ID}
 *     and {@code AWS_SECRET_ACCESS_KEY}), {@code profile}, {@code web_identity}, {@code container}
 *     or {@code instance}
 * @param s3Addressing {@code path} or {@code virtual}, which makes the bucket part of the host
 *     name; defaults to {@code path} with an endpoint, and otherwise to {@code virtual}
 * @param s3CaFile the PEM file of a private CA, which is trusted for this store only; defaults to
 *     {@code AWS_CA_BUNDLE}
 */
@ConfigurationProperties("taffrail.storage")
public record StorageProperties(
        @Nullable String url,
        @Nullable String s3Endpoint,
        @Nullable String s3Region,
        @DefaultValue("environment") S3Options.Credentials s3Credentials,
        S3Options.@Nullable Addressing s3Addressing,
        @Nullable String s3CaFile) {

    /**
     * Null without a URL. The constructor does not validate, because Spring would report the value,
     * which can contain credentials.
     */
    @Nullable StoreLocation location(Map<String, String> environment) {
        if (url == null || url.isBlank()) {
            return null;
        }
        var options =
                new GivenS3Options(s3Endpoint, s3Region, s3Credentials, s3Addressing, s3CaFile);
        try {
            return StoreLocation.of(url, options, Purpose.TIERS, environment);
        } catch (StoreException e) {
            throw new IllegalArgumentException(e.getMessage());
        }
    }
}
