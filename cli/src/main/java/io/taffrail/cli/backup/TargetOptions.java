package io.taffrail.cli.backup;

import io.taffrail.copy.backup.Secrets;
import io.taffrail.copy.run.CopyException;
import io.taffrail.objectstore.GivenS3Options;
import io.taffrail.objectstore.ObjectStore;
import io.taffrail.objectstore.Purpose;
import io.taffrail.objectstore.S3Options;
import io.taffrail.objectstore.StoreException;
import io.taffrail.objectstore.StoreLocation;
import io.taffrail.text.TextFile;
import java.nio.file.Path;
import java.util.Optional;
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
        var options = new GivenS3Options(endpoint, region, credentials, addressing, caFile);
        try {
            return StoreLocation.of(url, options, Purpose.BACKUP, System.getenv()).open();
        } catch (StoreException e) {
            throw new CopyException("%s", String.valueOf(e.getMessage()));
        }
    }

    public Secrets secrets() {
        return keyFile != null
                ? Secrets.of(TextFile.read(keyFile, "Create a key with `openssl rand -base64 32`."))
                : Optional.ofNullable(System.getenv("TAFFRAIL_BACKUP_KEY"))
                        .filter(key -> !key.isBlank())
                        .map(Secrets::of)
                        .orElse(Secrets.WITHOUT_KEY);
    }
}
