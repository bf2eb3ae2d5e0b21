package io.taffrail.metrics;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Exemplars;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the metrics of one scrape. Per-partition and per-topic series are built here rather than
 * registered individually, so they use no memory between scrapes and disappear with their partition
 * or topic.
 *
 * <p>A metric without series is omitted. An instance belongs to the thread of its scrape.
 */
public final class Exposition {

    private static final long NO_CREATED_TIMESTAMP = 0;

    private final List<Metric> metrics = new ArrayList<>();

    private interface Metric {
        boolean isEmpty();

        MetricSnapshot snapshot();
    }

    /**
     * Adds a gauge.
     *
     * @param name the exposed name
     * @param help one sentence
     */
    public Gauge gauge(String name, String help) {
        var gauge = new Gauge(new MetricMetadata(name, help));
        metrics.add(gauge);
        return gauge;
    }

    /**
     * Adds a counter, which never decreases during the life of the process.
     *
     * @param name the exposed name, without the {@code _total} suffix
     * @param help one sentence
     */
    public Counter counter(String name, String help) {
        var counter = new Counter(new MetricMetadata(name, help));
        metrics.add(counter);
        return counter;
    }

    /**
     * Adds a summary: a count and a sum.
     *
     * @param name the exposed name, without {@code _count} and {@code _sum}
     * @param help one sentence
     */
    public Summary summary(String name, String help) {
        var summary = new Summary(new MetricMetadata(name, help));
        metrics.add(summary);
        return summary;
    }

    /** All metrics, in the form that the Prometheus client's registry expects. */
    public MetricSnapshots snapshots() {
        return new MetricSnapshots(
                metrics.stream()
                        .filter(metric -> !metric.isEmpty())
                        .map(Metric::snapshot)
                        .toList());
    }

    /** A gauge's series. */
    public static final class Gauge implements Metric {

        private final MetricMetadata metadata;
        private final List<GaugeDataPointSnapshot> points = new ArrayList<>();

        private Gauge(MetricMetadata metadata) {
            this.metadata = metadata;
        }

        /**
         * Adds a series.
         *
         * @param labels alternating names and values
         */
        public Gauge add(double value, String... labels) {
            points.add(new GaugeDataPointSnapshot(value, Labels.of(labels), null));
            return this;
        }

        @Override
        public boolean isEmpty() {
            return points.isEmpty();
        }

        @Override
        public MetricSnapshot snapshot() {
            return new GaugeSnapshot(metadata, points);
        }
    }

    /** A counter's series. */
    public static final class Counter implements Metric {

        private final MetricMetadata metadata;
        private final List<CounterDataPointSnapshot> points = new ArrayList<>();

        private Counter(MetricMetadata metadata) {
            this.metadata = metadata;
        }

        /**
         * Adds a series.
         *
         * @param labels alternating names and values
         */
        public Counter add(double value, String... labels) {
            points.add(
                    new CounterDataPointSnapshot(
                            value, Labels.of(labels), null, NO_CREATED_TIMESTAMP));
            return this;
        }

        @Override
        public boolean isEmpty() {
            return points.isEmpty();
        }

        @Override
        public MetricSnapshot snapshot() {
            return new CounterSnapshot(metadata, points);
        }
    }

    /** A summary's series, without quantiles. */
    public static final class Summary implements Metric {

        private final MetricMetadata metadata;
        private final List<SummaryDataPointSnapshot> points = new ArrayList<>();

        private Summary(MetricMetadata metadata) {
            this.metadata = metadata;
        }

        /**
         * Adds a series.
         *
         * @param labels alternating names and values
         */
        public Summary add(long count, double sum, String... labels) {
            points.add(
                    new SummaryDataPointSnapshot(
                            count,
                            sum,
                            Quantiles.EMPTY,
                            Labels.of(labels),
                            Exemplars.EMPTY,
                            NO_CREATED_TIMESTAMP));
            return this;
        }

        @Override
        public boolean isEmpty() {
            return points.isEmpty();
        }

        @Override
        public MetricSnapshot snapshot() {
            return new SummarySnapshot(metadata, points);
        }
    }
}
