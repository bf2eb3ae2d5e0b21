package io.taffrail.gateway.lag;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Metric series that exist only as long as what they measure. Each is registered once, keeps the
 * last round's value for the next scrape, and is removed when a round does not set it. One round at
 * a time.
 */
public final class SeriesTable {

    private final MeterRegistry registry;
    private final Map<Key, Series> known = new HashMap<>();
    private long round;

    private record Key(String name, Tags tags) {}

    private static final class Series {
        volatile double value;
        long round;
        @Nullable Meter meter;

        double value() {
            return value;
        }
    }

    public SeriesTable(MeterRegistry registry) {
        this.registry = registry;
    }

    public void begin() {
        round++;
    }

    public void gauge(String name, String description, Tags tags, double value) {
        Series series = known.get(new Key(name, tags));
        if (series == null) {
            series = add(name, tags, value);
            series.meter =
                    Gauge.builder(name, series, Series::value)
                            .description(description)
                            .tags(tags)
                            .register(registry);
        }
        set(series, value);
    }

    void counter(String name, String description, Tags tags, double value) {
        Series series = known.get(new Key(name, tags));
        if (series == null) {
            series = add(name, tags, value);
            series.meter =
                    FunctionCounter.builder(name, series, Series::value)
                            .description(description)
                            .tags(tags)
                            .register(registry);
        }
        set(series, value);
    }

    /**
     * Sets the value before registration, since a scrape that saw 0 would make a counter's total
     * look like an increase.
     */
    private Series add(String name, Tags tags, double value) {
        var series = new Series();
        series.value = value;
        known.put(new Key(name, tags), series);
        return series;
    }

    private void set(Series series, double value) {
        series.value = value;
        series.round = round;
    }

    /** Removes the series that were not set since the round began. */
    public void end() {
        for (Iterator<Series> each = known.values().iterator(); each.hasNext(); ) {
            Series series = each.next();
            if (series.round != round) {
                if (series.meter != null) {
                    registry.remove(series.meter);
                }
                each.remove();
            }
        }
    }
}
