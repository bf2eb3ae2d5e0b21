package io.taffrail.bench.neighbours;

import io.taffrail.bench.LoadOptions;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The clients of {@code bench/neighbours}. It reads one command per line, and responds with a line
 * when that is done.
 */
public final class NeighbourLoad {
    private static final int POLLS_MAX = 1_200;
    private static final long POLL_NS = 250_000_000;

    private final LoadOptions options;
    private final Properties settings;
    private final Admin admin;
    private final int replicas;
    private final KeyedTopic live;
    private @Nullable KeyedTopic backlog;
    private @Nullable LiveTraffic traffic;

    private NeighbourLoad(LoadOptions options) throws Exception {
        this.options = options;
        settings = Utils.loadProps(options.text("config"));
        settings.put("bootstrap.servers", options.text("bootstrap"));
        admin = Admin.create(settings);
        replicas = options.count("replicas", 1);
        waitUntil(() -> admin.describeCluster().nodes().get().size() == replicas);
        live =
                new KeyedTopic(
                        admin,
                        settings,
                        "live-",
                        options.count("partitions", KeyedTopic.PARTITIONS),
                        replicas);
    }

    public static void main(String[] args) throws Exception {
        var load =
                new NeighbourLoad(
                        new LoadOptions(
                                args,
                                "bootstrap",
                                "config",
                                "replicas",
                                "rate",
                                "megabytes",
                                "limit",
                                "partitions"));
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine();
                line != null && !line.equals("exit");
                line = in.readLine()) {
            System.out.println(load.run(line));
        }
    }

    private String run(String command) throws Exception {
        long records = (long) options.count("megabytes", 1) * KeyedTopic.RECORDS_PER_MEGABYTE;
        int limit = options.count("limit", Integer.MAX_VALUE);
        switch (command) {
            case "start" -> traffic();
            case "begin" -> traffic().beginMeasuring();
            case "end" -> {
                double latencyMs = traffic().end();
                traffic = null;
                return String.valueOf(latencyMs);
            }
            case "create" -> {
                return backlog().name;
            }
            case "produce" -> backlog().produce(limit, count -> count < records);
            case "replay" -> backlog().consume(limit, count -> count < records, _ -> {});
            case "compaction" -> compact();
            case "rejoin" -> waitUntil(this::isInSync);
            case "delete" -> {
                backlog().close();
                admin.deleteTopics(List.of(backlog().name)).all().get();
                backlog = null;
            }
            default -> throw new IllegalArgumentException("unknown command " + command);
        }
        return "done";
    }

    private LiveTraffic traffic() {
        if (traffic == null) {
            traffic = new LiveTraffic(live, Double.parseDouble(options.text("rate")));
        }
        return traffic;
    }

    private KeyedTopic backlog() throws Exception {
        if (backlog == null) {
            backlog = new KeyedTopic(admin, settings, "backlog-", KeyedTopic.PARTITIONS, replicas);
        }
        return backlog;
    }

    private void compact() throws Exception {
        Map<TopicPartition, Long> before = sizes();
        List<AlterConfigOp> changes =
                Stream.of(
                                new ConfigEntry("cleanup.policy", "compact"),
                                new ConfigEntry("segment.ms", "1000"))
                        .map(each -> new AlterConfigOp(each, AlterConfigOp.OpType.SET))
                        .toList();
        admin.incrementalAlterConfigs(
                        Map.of(
                                new ConfigResource(ConfigResource.Type.TOPIC, backlog().name),
                                changes))
                .all()
                .get();
        // These records roll the segments.
        backlog().produce(1, count -> count < KeyedTopic.RECORDS_PER_MEGABYTE / 2);
        waitUntil(() ->
                sizes().entrySet().stream()
                        .allMatch(
                                each -> each.getValue() < before.getOrDefault(each.getKey(), 0L)));
    }

    private Map<TopicPartition, Long> sizes() throws Exception {
        String topic = backlog().name;
        Map<TopicPartition, Long> sizes = new HashMap<>();
        for (var directories : admin.describeLogDirs(List.of(1)).allDescriptions().get().values()) {
            directories
                    .values()
                    .forEach(each ->
                            each.replicaInfos()
                                    .forEach((partition, log) -> sizes.put(partition, log.size())));
        }
        sizes.keySet().removeIf(each -> !each.topic().equals(topic));
        return sizes;
    }

    private boolean isInSync() throws Exception {
        return admin
                .describeTopics(List.of(live.name, backlog().name))
                .allTopicNames()
                .get()
                .values()
                .stream()
                .flatMap(each -> each.partitions().stream())
                .allMatch(each -> each.isr().size() == replicas);
    }

    private static void waitUntil(Callable<Boolean> condition) throws Exception {
        for (int polls = 0; !condition.call(); polls++) {
            if (polls == POLLS_MAX) {
                throw new IllegalStateException("the server has not finished within five minutes");
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }
}
