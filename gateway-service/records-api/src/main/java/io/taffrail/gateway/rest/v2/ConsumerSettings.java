package io.taffrail.gateway.rest.v2;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.consume.PullOptions;
import io.taffrail.gateway.consume.PullOptions.Offsets;
import io.taffrail.gateway.consume.PullOptions.Reset;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.rest.read.ProxyFormats;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a new consumer, under the names of Confluent's proxy or Strimzi's bridge. The
 * defaults are Kafka's: start at the end of the log, and commit automatically. The exception is the
 * isolation level, which is {@code read_committed} as in all gateway APIs. The client id has no
 * effect, so any value is valid.
 */
@JsonIgnoreProperties("client.id")
record ConsumerSettings(
        @Nullable String id,
        @Nullable String name,
        @Nullable String format,
        @JsonProperty("auto.offset.reset") @Nullable String reset,
        @JsonProperty("auto.commit.enable") @Nullable String autoCommit,
        @JsonProperty("enable.auto.commit") @Nullable String strimziAutoCommit,
        @JsonProperty("isolation.level") @Nullable String isolation,
        @JsonProperty("fetch.min.bytes") @Nullable String fetchBytesMin,
        @JsonProperty("consumer.request.timeout.ms") @Nullable String timeoutMs) {

    private static final int TIMEOUT_MS_DEFAULT = 1_000;
    private static final int BYTES_MIN_MAX = 10_000_000;

    /** Null if the gateway should generate a name. */
    @Nullable String instanceName() {
        String given = name == null ? id : name;
        return given == null || given.isEmpty() ? null : given;
    }

    PullOptions options() {
        return new PullOptions(
                format(requireNonNullElse(format, "binary")),
                reset(requireNonNullElse(reset, "latest")),
                isAutoCommit(),
                // A poll waits for at least one record until it times out.
                Math.max(1, numberInRange("fetch.min.bytes", fetchBytesMin, 1, 0, BYTES_MIN_MAX)),
                Math.min(
                        ConsumerEndpoint.TIMEOUT_MS_MAX,
                        numberInRange(
                                "consumer.request.timeout.ms",
                                timeoutMs,
                                TIMEOUT_MS_DEFAULT,
                                1,
                                Integer.MAX_VALUE)),
                offsets(),
                isolation(requireNonNullElse(isolation, "read_committed")));
    }

    /**
     * Detects a client of Strimzi's bridge by two setting names that Confluent's proxy rejects. A
     * client that commits manually must use one of them, because commits are automatic by default.
     */
    private Offsets offsets() {
        boolean isStrimzis = autoCommit == null && (strimziAutoCommit != null || isolation != null);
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

    private boolean isAutoCommit() {
        String setting = autoCommit == null ? "enable.auto.commit" : "auto.commit.enable";
        String value =
                autoCommit == null ? requireNonNullElse(strimziAutoCommit, "true") : autoCommit;
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw invalid(setting + " " + value + " is neither true nor false");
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

    /** Parses a number within a range. -1 selects the default. */
    private static int numberInRange(
            String name, @Nullable String text, int otherwise, int min, int max) {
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
