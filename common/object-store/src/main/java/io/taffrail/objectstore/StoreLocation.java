package io.taffrail.objectstore;

import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A valid URL with its options. Creating one neither contacts the store nor loads the S3 client, so
 * a node can reject invalid settings at startup and connect later.
 */
public final class StoreLocation {

    private final String url;
    private final Purpose purpose;
    private final @Nullable S3Options s3;

    private StoreLocation(String url, Purpose purpose, @Nullable S3Options s3) {
        this.url = url;
        this.purpose = purpose;
        this.s3 = s3;
    }

    /**
     * @param url a {@code file:} or {@code s3:} URL, or an absolute path
     * @param environment the variables that complete the options
     * @throws StoreException if the URL or an option is invalid
     */
    public static StoreLocation of(
            String url, GivenS3Options options, Purpose purpose, Map<String, String> environment) {
        if (url.matches("(?s)[^/]*//([^/]*|[^/]*:.*)@.*")) {
            throw new StoreException(
                    "%s must not contain credentials. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY instead.",
                    purpose.urlName);
        }
        if (url.matches("s3://[\\w.-]+(/.*)?")) {
            return new StoreLocation(url, purpose, options.resolve(purpose, environment));
        }
        if (url.startsWith("file:///") || url.startsWith("/")) {
            return new StoreLocation("file://" + directory(url), purpose, null);
        }
        // The query of a presigned URL is a credential.
        throw new StoreException(
                "%s %s is invalid. Use file:///ABSOLUTE/PATH or s3://BUCKET/PREFIX.",
                purpose.urlName, url.replaceFirst("(?s)\\?.*", ""));
    }

    private static Path directory(String url) {
        return Path.of(url.replaceFirst("^file://", "")).normalize();
    }

    /** The URL to which keys are relative. It ends with a slash. */
    public String folderUrl() {
        return url.replaceFirst("/*$", "/");
    }

    /** The {@link #folderUrl}, and the endpoint if there is one. */
    public String address() {
        return s3 == null || s3.endpoint() == null
                ? folderUrl()
                : folderUrl() + " at " + s3.endpoint();
    }

    /**
     * Can wait for the source of credentials.
     *
     * @throws StoreException if that source fails
     */
    public RandomAccessStore open() {
        return s3 == null
                ? new DirectoryStore(directory(url), purpose.missingRoot)
                : new S3Store(url, s3, purpose);
    }
}
