package io.taffrail.bench.regression;

import io.taffrail.bench.LoadOptions;
import io.taffrail.bench.Server;
import io.taffrail.bench.Trial;
import io.taffrail.bench.capacity.RequestTrial;
import io.taffrail.bench.neighbours.ReplayTrial;
import io.taffrail.bench.producer.ProducerTrial;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * Runs each load on two builds in turn, prints a Markdown table, and fails unless all loads pass.
 */
public final class RegressionCheck {
    /** An inconclusive load runs up to this many times as long. */
    private static final int EXTENSION_FACTOR = 3;

    private record Node(Server server, String url, Path directory) {}

    private enum Load {
        KEYED("Keyed records of 100 B (MB/s)", 25, 24),
        PLAIN("Records of 1,000 B (MB/s)", 5, 14),
        SMALL("Small requests (1/s)", 10, 14),
        FETCH("Fetches (1/s)", 12, 14),
        POST("POSTs (1/s)", 40, 24),
        KEYED_POST("POSTs with a key (1/s)", 9, 10),
        PUT("Table PUTs (1/s)", 7, 10),
        GET("Table GETs (1/s)", 7, 10),
        OFFSET("GETs by offset (1/s)", 5, 10),
        JOB("Jobs (1/s)", 9, 10),
        REPLAY("Live p99 beside a replay (ms)", 4, 14),
        UNEVEN("Keyed records with uneven syncs (MB/s)", 4, 24);

        private final String title;
        private final int warmUpPairs;
        private final int pairs;

        Load(String title, int warmUpPairs, int pairs) {
            this.title = title;
            this.warmUpPairs = warmUpPairs;
            this.pairs = pairs;
        }

        Trial on(Node node) throws Exception {
            return switch (this) {
                case KEYED -> new ProducerTrial(node.server, "100+keys");
                case PLAIN -> new ProducerTrial(node.server, "1000");
                case SMALL -> new RequestTrial(node.server, "small");
                case FETCH -> new RequestTrial(node.server, "fetch");
                case POST -> new WrkTrial(node.url, "post");
                case KEYED_POST -> new WrkTrial(node.url, "keyed");
                case PUT -> new WrkTrial(node.url, "put");
                case GET -> new WrkTrial(node.url, "get");
                case OFFSET -> new WrkTrial(node.url, "offset");
                case JOB -> new WrkTrial(node.url, "job");
                case REPLAY -> new ReplayTrial(node.server, node.directory);
                case UNEVEN ->
                        new UnevenSyncTrial(KEYED.on(node), node.directory.resolve("uneven"));
            };
        }

        Comparison compare(List<Pair> measured) {
            return Comparison.of(measured.stream().map(this::speed).toList());
        }

        Comparison.Result result(List<Pair> measured) {
            // A p99 varies much more than a rate.
            return compare(measured).result(this == REPLAY ? 0.6 : 0.85);
        }

        boolean needsMore(List<Pair> measured) {
            return measured.size() < pairs
                    || measured.size() < EXTENSION_FACTOR * pairs
                            && result(measured) == Comparison.Result.INCONCLUSIVE;
        }

        double speed(Pair pair) {
            return this == REPLAY ? pair.other / pair.own : pair.own / pair.other;
        }
    }

    private record Pair(double own, double other) {}

    private RegressionCheck() {}

    public static void main(String[] args) throws Exception {
        var options =
                new LoadOptions(
                        args, "this", "this-url", "other", "other-url", "directory", "loads");
        System.out.println("| Load | This tree | The other | Speed | Noise | Result |");
        System.out.println("|---|---:|---:|---:|---:|---|");
        boolean hasFailed = false;
        for (String name : options.text("loads").split(",", -1)) {
            Load load = Load.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
            List<Pair> pairs =
                    measure(load, load.on(node(options, "this")), load.on(node(options, "other")));
            var comparison = load.compare(pairs);
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %,.1f | %,.1f | %.2f | %.0f %% | %s |%n",
                    load.title,
                    median(pairs, Pair::own),
                    median(pairs, Pair::other),
                    comparison.speed(),
                    100 * (comparison.noise() - 1),
                    load.result(pairs));
            hasFailed |= load.result(pairs) != Comparison.Result.PASSED;
        }
        System.exit(hasFailed ? 1 : 0);
    }

    private static Node node(LoadOptions options, String name) {
        return new Node(
                Server.parse(name + "=" + options.text(name)),
                options.text(name + "-url"),
                Path.of(options.text("directory"), name));
    }

    private static List<Pair> measure(Load load, Trial own, Trial other) throws Exception {
        var pairs = new ArrayList<Pair>();
        for (int i = -load.warmUpPairs; load.needsMore(pairs); i++) {
            boolean isOwnFirst = i % 2 == 0;
            double first = (isOwnFirst ? own : other).round();
            double second = (isOwnFirst ? other : own).round();
            Pair pair = isOwnFirst ? new Pair(first, second) : new Pair(second, first);
            System.err.println(load + " " + i + " " + pair);
            if (i >= 0) {
                pairs.add(pair);
            }
        }
        own.end();
        other.end();
        return pairs;
    }

    private static double median(List<Pair> pairs, ToDoubleFunction<Pair> figure) {
        return pairs.stream().mapToDouble(figure).sorted().toArray()[pairs.size() / 2];
    }
}
