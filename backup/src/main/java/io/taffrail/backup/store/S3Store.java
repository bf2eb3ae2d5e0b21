package io.taffrail.backup.store;

import io.taffrail.backup.run.BackupException;
import io.taffrail.certificate.FailureCauses;
import io.taffrail.certificate.TrustedAuthorities;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Objects in an S3 bucket. It uses only the calls that compatible servers agree on. */
final class S3Store implements ObjectStore {

    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(5);
    private static final int CONNECTIONS_MAX = 256;

    /** Responses that a retry does not change. */
    private static final Set<Integer> PERMANENT = Set.of(301, 401, 403, 404, 405, 501);

    private final String bucket;
    private final String prefix;
    private final String region;
    private final S3Client client;

    S3Store(String url, S3Options options) {
        String[] parts = url.substring("s3://".length()).replaceFirst("/+$", "").split("/+", 2);
        bucket = parts[0];
        region = options.region();
        prefix = parts.length == 1 ? "" : parts[1] + "/";
        S3ClientBuilder builder =
                S3Client.builder()
                        .defaultsMode(DefaultsMode.STANDARD)
                        .region(Region.of(options.region()))
                        .credentialsProvider(credentials(options.credentials()))
                        .httpClientBuilder(
                                Apache5HttpClient.builder()
                                        .maxConnections(CONNECTIONS_MAX)
                                        .tlsSocketStrategy(
                                                new DefaultClientTlsStrategy(
                                                        TrustedAuthorities.context())))
                        .overrideConfiguration(each -> each.apiCallTimeout(CALL_TIMEOUT))
                        // Other servers reject the SDK's trailing checksums. Content-MD5 protects
                        // uploads.
                        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                        .serviceConfiguration(each -> each.chunkedEncodingEnabled(false));
        String endpoint = options.endpoint();
        if (endpoint != null) {
            if (!endpoint.matches("https?://[^/@\\s]+(/\\S*)?")) {
                throw new BackupException(
                        "The S3 endpoint is invalid. Use a URL without credentials, such as https://s3.example.com.");
            }
            builder.endpointOverride(URI.create(endpoint));
        }
        builder.forcePathStyle(options.addressing() == S3Options.Addressing.path);
        client = builder.build();
    }

    private static AwsCredentialsProvider credentials(S3Options.Credentials source) {
        AwsCredentialsProvider provider =
                switch (source) {
                    case environment ->
                            AwsCredentialsProviderChain.of(
                                    SystemPropertyCredentialsProvider.create(),
                                    EnvironmentVariableCredentialsProvider.create());
                    case profile -> ProfileCredentialsProvider.create();
                    case web_identity -> WebIdentityTokenFileCredentialsProvider.create();
                    case container -> ContainerCredentialsProvider.builder().build();
                    case instance -> InstanceProfileCredentialsProvider.create();
                };
        try {
            provider.resolveCredentials();
            return provider;
        } catch (RuntimeException e) {
            throw source == S3Options.Credentials.environment
                    ? new BackupException(
                            "There are no S3 credentials. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or select another source with --s3-credentials.")
                    : new BackupException(
                            "Cannot load S3 credentials from the source %s: %s",
                            source, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public String url() {
        return "s3://" + bucket + "/" + prefix;
    }

    @Override
    public void put(String key, byte[] bytes, int length) throws IOException {
        String md5 = md5(bytes, length);
        var body =
                RequestBody.fromContentProvider(
                        () -> new ByteArrayInputStream(bytes, 0, length),
                        length,
                        "application/octet-stream");
        call(() ->
                client.putObject(
                        each -> each.bucket(bucket).key(prefix + key).contentMD5(md5), body));
    }

    private static String md5(byte[] bytes, int length) throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            digest.update(bytes, 0, length);
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IOException("MD5 is not available", e);
        }
    }

    @Override
    public byte @Nullable [] get(String key) throws IOException {
        return call(
                        () -> {
                            try {
                                return Optional.of(
                                        client.getObjectAsBytes(each ->
                                                        each.bucket(bucket).key(prefix + key))
                                                .asByteArrayUnsafe());
                            } catch (NoSuchKeyException e) {
                                return Optional.<byte[]>empty();
                            }
                        })
                .orElse(null);
    }

    @Override
    public void list(String below, String after, ObjLongConsumer<String> visitor)
            throws IOException {
        var pages =
                client.listObjectsV2Paginator(each ->
                        each.bucket(bucket)
                                .prefix(prefix + below)
                                .startAfter(after.isEmpty() ? null : prefix + after));
        call(() -> {
            pages.contents()
                    .forEach(object ->
                            visitor.accept(object.key().substring(prefix.length()), object.size()));
            return pages;
        });
    }

    @Override
    public void delete(String key) throws IOException {
        call(() -> {
            try {
                client.deleteObject(each -> each.bucket(bucket).key(prefix + key));
            } catch (S3Exception e) {
                // Unlike Amazon S3, Google Cloud Storage reports a missing object.
                if (!"NoSuchKey".equals(codeOf(e))) {
                    throw e;
                }
            }
            return key;
        });
    }

    private static @Nullable String codeOf(S3Exception e) {
        return e.awsErrorDetails() == null ? null : e.awsErrorDetails().errorCode();
    }

    /** Amazon S3 names the bucket's region when it rejects a request for another. */
    private Optional<String> otherRegion(S3Exception e) {
        return Optional.ofNullable(e.awsErrorDetails())
                .filter(_ -> e.statusCode() == 301 || e.statusCode() == 400)
                .map(details -> details.sdkHttpResponse())
                .flatMap(response -> response.firstMatchingHeader("x-amz-bucket-region"))
                .filter(actual -> !actual.equals(region));
    }

    private <T> T call(Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (S3Exception e) {
            // The server's message can repeat the access key.
            String code = codeOf(e);
            String status = "status " + e.statusCode() + (code == null ? "" : " (" + code + ")");
            Optional<String> actual = otherRegion(e);
            if (actual.isPresent()) {
                throw new BackupException(
                        "%s is in region %s, not %s. Specify it with --s3-region or AWS_REGION.",
                        url(), actual.get(), region);
            }
            if (PERMANENT.contains(e.statusCode())) {
                throw new BackupException(
                        "%s responded with %s. Check the bucket and its quota, the region, the credentials and their permissions.",
                        url(), status);
            }
            throw new IOException("the server responded with " + status, e);
        } catch (SdkException | UncheckedIOException e) {
            if (FailureCauses.isUntrusted(e)) {
                throw new BackupException(
                        "Cannot connect to %s, because %s. For the target alone, use --s3-ca-file or AWS_CA_BUNDLE.",
                        url(), FailureCauses.describe(e));
            }
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
