package io.taffrail.objectstore;

import io.taffrail.certificate.FailureCauses;
import io.taffrail.certificate.TrustedAuthorities;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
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
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/** Objects in an S3 bucket. It uses only the calls that compatible servers agree on. */
final class S3Store implements RandomAccessStore {

    private static final int CONNECTIONS_MAX = 256;
    private static final int RANGE_AFTER_THE_END = 416;

    /** Responses that a retry does not change. */
    private static final Set<Integer> PERMANENT = Set.of(301, 401, 403, 404, 405, 501);

    private final String bucket;
    private final String prefix;
    private final String region;
    private final Purpose purpose;
    private final S3Client client;

    S3Store(String url, S3Options options, Purpose purpose) {
        this.purpose = purpose;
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
                                        .socketTimeout(purpose.socketTimeout)
                                        .tlsSocketStrategy(
                                                new DefaultClientTlsStrategy(
                                                        TrustedAuthorities.context(
                                                                options.authorities()))))
                        .overrideConfiguration(each -> each.apiCallTimeout(purpose.callTimeout))
                        // Other servers reject the SDK's trailing checksums. Content-MD5 protects
                        // uploads.
                        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                        .serviceConfiguration(each -> each.chunkedEncodingEnabled(false));
        String endpoint = options.endpoint();
        if (endpoint != null) {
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
            if (provider instanceof SdkAutoCloseable closeable) {
                closeable.close();
            }
            throw new StoreException(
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
        call(
                "s3:PutObject",
                () ->
                        client.putObject(
                                each -> each.bucket(bucket).key(prefix + key).contentMD5(md5),
                                body));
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
        List<byte[]> parts =
                download(
                        key,
                        null,
                        (response, body) ->
                                read(
                                        response,
                                        body,
                                        0,
                                        Integer.MAX_VALUE,
                                        size -> List.of(new byte[size])));
        return parts == null ? null : parts.getFirst();
    }

    @Override
    public @Nullable List<byte[]> getParts(
            String key, long position, int length, IntFunction<List<byte[]>> memory)
            throws IOException {
        // HTTP has no empty range.
        String range = "bytes=" + position + "-" + (position + Math.max(length, 1) - 1);
        return download(
                key,
                range,
                // A server may ignore the range, and send the whole object.
                (response, body) ->
                        read(
                                response,
                                body,
                                response.contentRange() == null ? position : 0,
                                length,
                                memory));
    }

    private @Nullable List<byte[]> download(
            String key,
            @Nullable String range,
            ResponseTransformer<GetObjectResponse, List<byte[]>> reader)
            throws IOException {
        return call(
                        "s3:GetObject",
                        () -> {
                            try {
                                return Optional.of(
                                        client.getObject(
                                                each ->
                                                        each.bucket(bucket)
                                                                .key(prefix + key)
                                                                .range(range),
                                                reader));
                            } catch (NoSuchKeyException e) {
                                return Optional.<List<byte[]>>empty();
                            } catch (S3Exception e) {
                                if (e.statusCode() != RANGE_AFTER_THE_END) {
                                    throw e;
                                }
                                return Optional.of(List.of(new byte[0]));
                            }
                        })
                .orElse(null);
    }

    /** A body that ends early is an error, never a shorter object. */
    private static List<byte[]> read(
            GetObjectResponse response,
            InputStream body,
            long skipped,
            int lengthMax,
            IntFunction<List<byte[]>> memory) {
        try {
            Long declared = response.contentLength();
            var in =
                    new DataInputStream(
                            declared != null
                                    ? body
                                    : new ByteArrayInputStream(
                                            body.readNBytes(
                                                    Math.clamp(
                                                            skipped + lengthMax,
                                                            0,
                                                            Integer.MAX_VALUE))));
            long size = declared != null ? declared : in.available();
            in.skipNBytes(Math.min(skipped, size));
            List<byte[]> parts = memory.apply(Math.clamp(size - skipped, 0, lengthMax));
            for (byte[] part : parts) {
                in.readFully(part);
            }
            return parts;
        } catch (IOException e) {
            throw RetryableException.create(
                    "the download has failed: " + FailureCauses.reason(e), e);
        }
    }

    @Override
    public Listing listFolder(String below, String after) throws IOException {
        String folder = prefix + below;
        var pages =
                client.listObjectsV2Paginator(each ->
                        each.bucket(bucket)
                                .prefix(folder)
                                .delimiter("/")
                                .startAfter(after.isEmpty() ? null : folder + after));
        return call(
                "s3:ListBucket",
                () -> {
                    // A truncated page can be empty, or contain only the folder at which the
                    // listing
                    // starts: the keys in that folder are greater than its name.
                    for (ListObjectsV2Response page : pages) {
                        List<String> names =
                                Stream.concat(
                                                page.contents().stream().map(S3Object::key),
                                                page.commonPrefixes().stream()
                                                        .map(CommonPrefix::prefix))
                                        .map(key -> key.substring(folder.length()))
                                        .filter(name -> name.compareTo(after) > 0)
                                        .sorted()
                                        .toList();
                        if (!names.isEmpty()) {
                            return new Listing(names, Boolean.TRUE.equals(page.isTruncated()));
                        }
                    }
                    return new Listing(List.of(), false);
                });
    }

    @Override
    public void list(String below, String after, ObjLongConsumer<String> visitor)
            throws IOException {
        var pages =
                client.listObjectsV2Paginator(each ->
                        each.bucket(bucket)
                                .prefix(prefix + below)
                                .startAfter(after.isEmpty() ? null : prefix + after));
        call(
                "s3:ListBucket",
                () -> {
                    pages.contents()
                            .forEach(object ->
                                    visitor.accept(
                                            object.key().substring(prefix.length()),
                                            object.size()));
                    return pages;
                });
    }

    @Override
    public void delete(String key) throws IOException {
        call(
                "s3:DeleteObject",
                () -> {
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

    private <T> T call(String permission, Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (S3Exception e) {
            // The server's message can repeat the access key.
            String code = codeOf(e);
            String status = "status " + e.statusCode() + (code == null ? "" : " (" + code + ")");
            Optional<String> actual = otherRegion(e);
            if (actual.isPresent()) {
                throw new StoreException(
                        "%s is in region %s, not %s. Specify it with %s or AWS_REGION.",
                        url(), actual.get(), region, purpose.option("s3-region"));
            }
            if (purpose == Purpose.TIERS && "AccessDenied".equals(code)) {
                throw new StoreException(
                        "%s responded with %s. Grant the permission %s. With KMS encryption, also allow the use of the key.",
                        url(), status, permission);
            }
            if (PERMANENT.contains(e.statusCode())) {
                throw new StoreException(
                        "%s responded with %s. Check the bucket and its quota, the region, the credentials and their permissions.",
                        url(), status);
            }
            throw new IOException("the server responded with " + status, e);
        } catch (SdkException | UncheckedIOException e) {
            if (FailureCauses.isUntrusted(e)) {
                throw new StoreException(
                        "Cannot connect to %s, because %s. For %s alone, use %s or AWS_CA_BUNDLE.",
                        url(),
                        FailureCauses.describe(e),
                        purpose.urlName.toLowerCase(Locale.ROOT),
                        purpose.option("s3-ca-file"));
            }
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
