package io.taffrail.objectstore;

import io.taffrail.certificate.TrustedAuthorities;
import io.taffrail.objectstore.S3Options.Addressing;
import io.taffrail.objectstore.S3Options.Credentials;
import io.taffrail.text.TextException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The options of a bucket as a user gives them. Each has a default if it is null or blank. */
public record GivenS3Options(
        @Nullable String endpoint,
        @Nullable String region,
        @Nullable Credentials credentials,
        @Nullable Addressing addressing,
        @Nullable String caFile) {

    /** Applies the AWS variables and the defaults, and validates the result. */
    S3Options resolve(Purpose purpose, Map<String, String> environment) {
        String server =
                first(endpoint, environment, "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL")
                        .orElse(null);
        if (server != null && !isEndpoint(server)) {
            throw new StoreException(
                    "The S3 endpoint is invalid. Use a URL without credentials, such as https://s3.example.com. Check %s and AWS_ENDPOINT_URL.",
                    purpose.option("s3-endpoint"));
        }
        String regionName =
                first(region, environment, "AWS_REGION", "AWS_DEFAULT_REGION").orElse("us-east-1");
        if (!regionName.matches("[\\w.-]+")) {
            throw new StoreException(
                    "The S3 region '%s' is invalid. Use a name such as eu-west-1 in %s or AWS_REGION.",
                    regionName, purpose.option("s3-region"));
        }
        Credentials source = Objects.requireNonNullElse(credentials, Credentials.environment);
        if (source == Credentials.environment && !hasKeys(environment)) {
            throw new StoreException(
                    "There are no S3 credentials. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or select another source with %s.",
                    purpose.option("s3-credentials"));
        }
        return new S3Options(
                server,
                regionName,
                source,
                Objects.requireNonNullElse(
                        addressing, server == null ? Addressing.virtual : Addressing.path),
                first(caFile, environment, "AWS_CA_BUNDLE")
                        .map(file -> authorities(file, purpose))
                        .orElse(List.of()));
    }

    private static boolean isEndpoint(String text) {
        try {
            return text.matches("https?://[^/@\\s]+(/\\S*)?")
                    && new URI(text).getRawQuery() == null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private static boolean hasKeys(Map<String, String> environment) {
        return first(System.getProperty("aws.accessKeyId"), environment, "AWS_ACCESS_KEY_ID")
                        .isPresent()
                && first(
                                System.getProperty("aws.secretAccessKey"),
                                environment,
                                "AWS_SECRET_ACCESS_KEY")
                        .isPresent();
    }

    private List<Certificate> authorities(String file, Purpose purpose) {
        try {
            return TrustedAuthorities.read(
                    file.equals(caFile) ? purpose.option("s3-ca-file") : "AWS_CA_BUNDLE",
                    Path.of(file));
        } catch (TextException e) {
            throw new StoreException("%s", String.valueOf(e.getMessage()));
        }
    }

    private static Optional<String> first(
            @Nullable String option, Map<String, String> environment, String... variables) {
        return Stream.concat(
                        Stream.ofNullable(option),
                        Stream.of(variables).map(name -> environment.getOrDefault(name, "")))
                .filter(value -> !value.isBlank())
                .findFirst();
    }
}
