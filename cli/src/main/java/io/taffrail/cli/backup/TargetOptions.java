package io.taffrail.cli.backup;

import io.taffrail.backup.Secrets;
import io.taffrail.backup.store.ObjectStore;
import io.taffrail.backup.store.S3Options;
import io.taffrail.text.TextFile;
import java.nio.file.Path;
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

    public ObjectStore open(String url) {
        return ObjectStore.open(
                url,
                new S3Options(
                        given(endpoint, "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL").orElse(null),
                        given(region, "AWS_REGION", "AWS_DEFAULT_REGION").orElse("us-east-1"),
                        credentials));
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
