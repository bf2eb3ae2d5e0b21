package io.taffrail.cli.command;

import io.taffrail.objectstore.GivenS3Options;
import io.taffrail.objectstore.Purpose;
import io.taffrail.objectstore.S3Options;
import io.taffrail.objectstore.StoreException;
import io.taffrail.objectstore.StoreLocation;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings {@code taffrail.storage.*} as a broker would resolve them.
 *
 * @param given the values of {@code --set}, which override the variables
 */
public record StorageSettings(Map<String, String> given, Map<String, String> environment) {

    private static final String PREFIX = "taffrail.storage.";
    private static final List<String> NAMES =
            List.of(
                    "url",
                    "s3-endpoint",
                    "s3-region",
                    "s3-credentials",
                    "s3-addressing",
                    "s3-ca-file");

    public StorageSettings {
        for (String name : given.keySet()) {
            if (NAMES.stream().noneMatch(each -> name.equals(PREFIX + each))) {
                throw new CommandFailure(
                        "--set does not accept %s here. Use %s followed by one of: %s."
                                .formatted(name, PREFIX, String.join(", ", NAMES)));
            }
        }
    }

    /**
     * Null without a URL.
     *
     * @throws StoreException if a value is invalid
     */
    public @Nullable StoreLocation location() {
        String url = value("url");
        if (url == null) {
            return null;
        }
        var options =
                new GivenS3Options(
                        value("s3-endpoint"),
                        value("s3-region"),
                        choice("s3-credentials", S3Options.Credentials.values()),
                        choice("s3-addressing", S3Options.Addressing.values()),
                        value("s3-ca-file"));
        return StoreLocation.of(url, options, Purpose.TIERS, environment);
    }

    private @Nullable String value(String name) {
        String variable =
                (PREFIX + name).replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT);
        String value = given.getOrDefault(PREFIX + name, environment.getOrDefault(variable, ""));
        return value.isBlank() ? null : value.strip();
    }

    private <E extends Enum<E>> @Nullable E choice(String name, E[] choices) {
        String value = value(name);
        if (value == null) {
            return null;
        }
        return Arrays.stream(choices)
                .filter(each -> each.name().equalsIgnoreCase(value.replace('-', '_')))
                .findFirst()
                .orElseThrow(() ->
                        new CommandFailure(
                                "%s%s is %s. Use one of %s."
                                        .formatted(PREFIX, name, value, Arrays.toString(choices))));
    }
}
