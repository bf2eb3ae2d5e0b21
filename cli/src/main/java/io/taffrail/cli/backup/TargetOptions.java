package io.taffrail.cli.backup;

import io.taffrail.backup.Secrets;
import io.taffrail.backup.store.ObjectStore;
import io.taffrail.backup.store.S3Options;
import io.taffrail.certificate.TrustedAuthorities;
import io.taffrail.text.TextFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How to reach a backup target, and the key of its backups. */
public final class TargetOptions {

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description =
                    "A file with the key that encrypts passwords, API keys and webhook secrets (default: the key in $TAFFRAIL_BACKUP_KEY).")
    private @Nullable Path keyFile;

    @Option(
            names = "--s3-endpoint",
            paramLabel = "URL",
            description = "An S3-compatible server (default: $AWS_ENDPOINT_URL, or Amazon S3).")
    private @Nullable String endpoint;

    @Option(
            names = "--s3-region",
            paramLabel = "REGION",
            description = "The bucket's region (default: $AWS_REGION, or us-east-1).")
    private @Nullable String region;

    @Option(
            names = "--s3-credentials",
            paramLabel = "SOURCE",
            description =
                    "The source of S3 credentials: ${COMPLETION-CANDIDATES} (default: environment, which reads AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY).")
    private S3Options.Credentials credentials = S3Options.Credentials.environment;

    @Option(
            names = "--s3-addressing",
            paramLabel = "STYLE",
            description =
                    "Whether the bucket is part of the path or of the host name: ${COMPLETION-CANDIDATES} (default: path with an endpoint, otherwise virtual).")
    private S3Options.@Nullable Addressing addressing;

    @Option(
            names = "--s3-ca-file",
            paramLabel = "FILE",
            description =
                    "A PEM file with the CA of the server's certificate (default: $AWS_CA_BUNDLE).")
    private @Nullable String caFile;

    public ObjectStore open(String url) {
        if (url.startsWith("s3:")) {
            given(caFile, "AWS_CA_BUNDLE").ifPresent(this::trust);
        }
        String server = given(endpoint, "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL").orElse(null);
        return ObjectStore.open(
                url,
                new S3Options(
                        server,
                        given(region, "AWS_REGION", "AWS_DEFAULT_REGION").orElse("us-east-1"),
                        credentials,
                        Objects.requireNonNullElse(
                                addressing,
                                server == null
                                        ? S3Options.Addressing.virtual
                                        : S3Options.Addressing.path)));
    }

    private void trust(String file) {
        Map<String, Path> files = new HashMap<>();
        given(null, TrustedAuthorities.VARIABLE)
                .ifPresent(each -> files.put(TrustedAuthorities.VARIABLE, Path.of(each)));
        files.put(caFile == null ? "AWS_CA_BUNDLE" : "--s3-ca-file", Path.of(file));
        TrustedAuthorities.install(files);
    }

    public Secrets secrets() {
        return keyFile != null
                ? Secrets.of(TextFile.read(keyFile, "Create a key with `openssl rand -base64 32`."))
                : given(null, "TAFFRAIL_BACKUP_KEY").map(Secrets::of).orElse(Secrets.WITHOUT_KEY);
    }

    private static Optional<String> given(@Nullable String option, String... variables) {
        return Stream.concat(Stream.of(option), Stream.of(variables).map(System::getenv))
                .filter(value -> value != null && !value.isBlank())
                .findFirst();
    }
}
