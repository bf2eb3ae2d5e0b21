package io.taffrail.cli.gateway;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Units;
import io.taffrail.plan.Position;
import io.taffrail.plan.Times;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that configure a new queue or the queue of a webhook. */
final class QueueSettings {
    private static final String START = "share.auto.offset.reset";

    @Option(
            names = {"-c", "--config"},
            paramLabel = "NAME=VALUE",
            description = "A setting of the queue's group, for all its topics. Repeatable.")
    private @Nullable Map<String, String> configs;

    @Option(
            names = "--from",
            paramLabel = "start|end|DURATION",
            description = "Where a new queue starts. It sets " + START + ".")
    private @Nullable String from;

    @Option(
            names = "--keep-unread",
            description =
                    "Keep unfinished records also beyond a retention.ms that the topic sets itself. It requires permission to alter the topic's settings.")
    private boolean keepsUnread;

    @Mixin private FilterOptions filter = new FilterOptions();

    boolean isEmpty() {
        return !keepsUnread && configs().isEmpty() && filter.body().isEmpty();
    }

    /** The fields of the request. */
    Map<String, Object> body() {
        Map<String, Object> body = filter.body();
        body.put("configs", configs());
        if (keepsUnread) {
            body.put("keep_unread", true);
        }
        return body;
    }

    private Map<String, String> configs() {
        Map<String, String> settings = Units.settings(configs);
        if (from != null && settings.put(START, start(from)) != null) {
            throw new CommandFailure("--from sets " + START + ". Specify only one of them.");
        }
        return settings;
    }

    private static String start(String text) {
        return switch (Position.parse(text, Clock.systemUTC().millis())) {
            case Position.Earliest _ -> "earliest";
            case Position.Latest _ -> "latest";
            case Position.Time _ when text.matches("\\w+") ->
                    "by_duration:" + Duration.ofMillis(Times.durationMs(text));
            case null, default ->
                    throw new CommandFailure(
                            "A queue cannot start at '"
                                    + text
                                    + "'. Use start, end, or a duration before now such as 1h.");
        };
    }
}
