package io.taffrail.gateway.rest.v2;

import io.taffrail.gateway.consume.PullOptions;
import io.taffrail.gateway.consume.PullOptions.Offsets;
import io.taffrail.gateway.consume.PullOptions.Reset;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.link.Isolation;
import io.taffrail.gateway.rest.ProxyFormats;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The settings of a new consumer, with the names of Confluent's proxy or of Strimzi's bridge. The
 * defaults are Kafka's: records from the log's end, committed by the consumer itself. Records of
 * transactions are an exception: only committed ones are read, as at every door of the gateway.
 */
final class ConsumerSettings {

    private static final int TIMEOUT_MS_DEFAULT = 1_000;
    private static final int BYTES_MIN_MAX = 10_000_000;

    /** The client id has no effect, so every value is valid. */
    static final Set<String> KNOWN =
            Set.of(
                    "id",
                    "name",
                    "format",
                    "auto.offset.reset",
                    "auto.commit.enable",
                    "enable.auto.commit",
                    "isolation.level",
                    "fetch.min.bytes",
                    "consumer.request.timeout.ms",
                    "client.id");

    private ConsumerSettings() {}

    static PullOptions options(Map<String, String> settings) {
        return new PullOptions(
                format(settings.getOrDefault("format", "binary")),
                reset(settings.getOrDefault("auto.offset.reset", "latest")),
                commitsItself(settings),
                // A poll waits for at least one record until its time is up.
                Math.max(1, bounded(settings, "fetch.min.bytes", 1, 0, BYTES_MIN_MAX)),
                Math.min(
                        ConsumerEndpoint.TIMEOUT_MS_MAX,
                        bounded(
                                settings,
                                "consumer.request.timeout.ms",
                                TIMEOUT_MS_DEFAULT,
                                1,
                                Integer.MAX_VALUE)),
                offsets(settings),
                isolation(settings.getOrDefault("isolation.level", "read_committed")));
    }

    /**
     * Strimzi's bridge has its own names for two settings, which Confluent's proxy refuses. A
     * client that commits itself must use one of them, since the default is automatic commits.
     */
    private static Offsets offsets(Map<String, String> settings) {
        boolean isStrimzis =
                !settings.containsKey("auto.commit.enable")
                        && (settings.containsKey("enable.auto.commit")
                                || settings.containsKey("isolation.level"));
        return isStrimzis ? Offsets.OF_NEXT : Offsets.OF_LAST_PROCESSED;
    }

    private static DataFormat format(String name) {
        DataFormat format = ProxyFormats.parse(name.toLowerCase(Locale.ROOT));
        if (format == null) {
            throw invalid(
                    "unknown format "
                            + name
                            + ": use json, binary, text, avro, jsonschema or protobuf");
        }
        return format;
    }

    private static Reset reset(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "earliest", "smallest" -> Reset.EARLIEST;
            case "latest", "largest" -> Reset.LATEST;
            case "none" -> Reset.NONE;
            default ->
                    throw invalid(
                            "unknown auto.offset.reset " + name + ": use earliest, latest or none");
        };
    }

    private static boolean commitsItself(Map<String, String> settings) {
        String name =
                settings.containsKey("auto.commit.enable")
                        ? "auto.commit.enable"
                        : "enable.auto.commit";
        String value = settings.getOrDefault(name, "true");
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw invalid(name + " " + value + " is neither true nor false");
        };
    }

    private static Isolation isolation(String level) {
        return switch (level.toLowerCase(Locale.ROOT)) {
            case "read_committed" -> Isolation.COMMITTED;
            case "read_uncommitted" -> Isolation.UNCOMMITTED;
            default ->
                    throw invalid(
                            "unknown isolation.level "
                                    + level
                                    + ": use read_committed or read_uncommitted");
        };
    }

    /** A number within bounds, or -1 for the default. */
    private static int bounded(
            Map<String, String> settings, String name, int otherwise, int min, int max) {
        String text = settings.get(name);
        if (text == null || text.equals("-1")) {
            return otherwise;
        }
        long number;
        try {
            number = Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw invalid(name + " " + text + " is not a number");
        }
        if (number < min || number > max) {
            throw new ProblemException(
                    new Problem(
                            400,
                            40001,
                            "consumer-setting",
                            "Consumer setting out of range",
                            name
                                    + " "
                                    + text
                                    + " is out of range: use "
                                    + min
                                    + " to "
                                    + max
                                    + ", or -1",
                            false));
        }
        return (int) number;
    }

    private static ProblemException invalid(String detail) {
        return new ProblemException(
                new Problem(
                        422, 42204, "consumer-setting", "Invalid consumer setting", detail, false));
    }
}
