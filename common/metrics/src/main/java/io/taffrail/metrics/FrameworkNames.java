package io.taffrail.metrics;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.config.MeterFilterReply;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Makes framework metrics follow the Prometheus conventions that {@code promtool check metrics}
 * enforces: base units, and help text for each name. Metrics that cannot be adapted are dropped.
 */
public final class FrameworkNames implements MeterFilter {

    /**
     * Dropped: metrics in milliseconds or nanoseconds, and those of HTTP sessions, which Taffrail
     * does not use.
     */
    private static final Set<String> DROPPED = Set.of("jvm.compilation.time", "process.cpu.time");

    private static final String DROPPED_PREFIX = "tomcat.sessions.";

    private static final Map<String, String> RENAMED = Map.of("system.cpu.count", "system.cpus");

    private static final Map<String, String> HELP =
            Map.of(
                    "http.server.requests",
                    "HTTP requests for administration, metrics and the controller's views",
                    "http.server.requests.active",
                    "HTTP requests in progress");

    @Override
    public MeterFilterReply accept(Meter.Id id) {
        boolean isDropped =
                DROPPED.contains(id.getName()) || id.getName().startsWith(DROPPED_PREFIX);
        return isDropped ? MeterFilterReply.DENY : MeterFilterReply.NEUTRAL;
    }

    @Override
    public Meter.Id map(Meter.Id id) {
        String name = RENAMED.getOrDefault(id.getName(), id.getName());
        String help = id.getDescription() == null ? HELP.get(name) : id.getDescription();
        boolean isSame = name.equals(id.getName()) && Objects.equals(help, id.getDescription());
        return isSame
                ? id
                : new Meter.Id(
                        name,
                        Tags.of(id.getTagsAsIterable()),
                        id.getBaseUnit(),
                        help,
                        id.getType());
    }
}
