package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.StrayResources.AdoptedLog;
import io.taffrail.gateway.admin.StrayResources.StrayAdoption;
import io.taffrail.gateway.admin.StrayResources.StrayLog;
import io.taffrail.gateway.admin.StrayResources.StrayLogList;
import io.taffrail.gateway.admin.StrayResources.StrayRemoval;
import io.taffrail.gateway.admin.StrayResources.StraySelection;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.NewTopic;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.Plan;
import io.taffrail.protocol.wire.StrayLogsRequest;
import io.taffrail.protocol.wire.StrayLogsResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Lists, adopts and removes the stray logs that brokers have moved aside (docs/guides/recovery.md).
 */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}", produces = "application/json")
@Tag(name = "clusters and brokers (v3)")
public final class StrayLogsController {

    private static final int RETRY_MS = 100;
    private static final int RETRIES_MAX = 200;

    private final Cluster cluster;
    private final PartitionReader reader;

    public StrayLogsController(Cluster cluster, PartitionReader reader) {
        this.cluster = cluster;
        this.reader = reader;
    }

    @GetMapping("/stray-logs")
    StrayLogList list(HttpServletRequest request, @PathVariable("cluster") String clusterId) {
        var responses = new TreeMap<Integer, CompletableFuture<CallResult<StrayLogsResponse>>>();
        var unavailable = new ArrayList<Integer>();
        for (NodeImage node : cluster.image(clusterId).nodes()) {
            if (node.role() == NodeRole.BROKER && node.fenced()) {
                unavailable.add(node.id());
            } else if (node.role() == NodeRole.BROKER) {
                responses.put(
                        node.id(), cluster.brokers().strays(node.id(), StrayLogsRequest.list()));
            }
        }
        var logs = new ArrayList<StrayLog>();
        responses.forEach((id, response) -> {
            if (response.join() instanceof CallResult.Success<StrayLogsResponse> given) {
                given.value().strays().forEach(stray -> logs.add(StrayLog.of(id, stray)));
            } else {
                unavailable.add(id);
            }
        });
        return new StrayLogList(
                "KafkaStrayLogList",
                Addresses.of(request, clusterId).list("stray-logs"),
                unavailable,
                logs);
    }

    @PostMapping("/stray-logs:remove")
    StrayRemoval remove(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @RequestBody StraySelection selection) {
        PlanRequest planRequest = PlanRequest.of(request);
        boolean dryRun = planRequest.isDryRun();
        StrayLog log = find(clusterId, selection);
        String planId = planRequest.verify(Plan.of("remove_stray_log", "log", log));
        if (!dryRun) {
            cluster.await(
                    cluster.brokers().strays(log.brokerId(), StrayLogsRequest.remove(log.path())));
        }
        return new StrayRemoval("KafkaStrayLogRemoval", dryRun, log, planId);
    }

    /** Creates the topic if necessary, and responds when the records are readable. */
    @PostMapping("/stray-logs:adopt")
    StrayAdoption adopt(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @RequestBody StraySelection selection) {
        PlanRequest planRequest = PlanRequest.of(request);
        boolean dryRun = planRequest.isDryRun();
        StrayLogList all = list(request, clusterId);
        AdoptionPlan plan =
                selection.path() == null
                        ? planTopic(selection, all)
                        : AdoptionPlan.ofLog(
                                find(clusterId, selection),
                                selection.topic(),
                                selection.partition());
        TopicImage existing = cluster.image().topic(plan.topic());
        String planId =
                planRequest.verify(
                        Plan.of(
                                "adopt_stray_logs",
                                "topic_name",
                                plan.topic(),
                                "topic_id",
                                existing == null ? null : existing.id(),
                                "logs",
                                plan.logs()));
        int created = prepareTopic(plan, all.data(), dryRun);
        if (!dryRun) {
            TopicImage topic = cluster.existing(clusterId, plan.topic());
            plan.logs()
                    .forEach((partition, log) -> {
                        var adoption = StrayLogsRequest.adopt(log.path(), topic.id(), partition);
                        // The broker may learn of a new topic later than this gateway.
                        Cluster.valueOrThrow(
                                retry(
                                        () -> cluster.brokers().strays(log.brokerId(), adoption),
                                        reason -> reason == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
                    });
        }
        var adopted = new ArrayList<AdoptedLog>();
        plan.logs()
                .forEach((partition, log) ->
                        adopted.add(
                                new AdoptedLog(
                                        log.brokerId(),
                                        log.path(),
                                        partition,
                                        dryRun
                                                ? null
                                                : awaitEnd(
                                                        new TopicPartition(
                                                                plan.topic(), partition)))));
        return new StrayAdoption(
                "KafkaStrayLogAdoption", dryRun, plan.topic(), created, adopted, planId);
    }

    private StrayLog find(String clusterId, StraySelection selection) {
        Integer broker = selection.brokerId();
        String path = selection.path();
        if (broker == null || path == null) {
            throw Cluster.invalid(
                    "broker_id and path are required. Take them from the list of stray logs.");
        }
        cluster.broker(clusterId, broker);
        var stray =
                cluster
                        .await(cluster.brokers().strays(broker, StrayLogsRequest.list()))
                        .strays()
                        .stream()
                        .filter(each -> each.path().equals(path))
                        .findFirst()
                        .orElseThrow(() ->
                                Cluster.notFound(
                                        404,
                                        "Broker %d has no stray log %s. Use a path from `taffrail stray list`."
                                                .formatted(broker, path)));
        if (!stray.isLog()) {
            throw Cluster.invalid(
                    "%s on broker %d has no log segments. Move or remove it manually."
                            .formatted(path, broker));
        }
        return StrayLog.of(broker, stray);
    }

    private AdoptionPlan planTopic(StraySelection selection, StrayLogList all) {
        String topic = selection.topic();
        if (topic == null || selection.brokerId() != null || selection.partition() != null) {
            throw Cluster.invalid(
                    "Specify a broker and a path to adopt one log, or only a topic to adopt all of its logs.");
        }
        if (!all.unavailable().isEmpty()) {
            throw Cluster.invalid(
                    "Brokers %s are unavailable and may have logs of %s. Start them, or adopt each log by broker and path."
                            .formatted(all.unavailable(), topic));
        }
        return AdoptionPlan.ofTopic(topic, all.data(), filled(cluster.image().topic(topic)));
    }

    /** Returns the partition count of the topic if it is new, otherwise 0. */
    private int prepareTopic(AdoptionPlan plan, List<StrayLog> strays, boolean dryRun) {
        MetadataImage image = cluster.image();
        TopicImage existing = image.topic(plan.topic());
        if (existing != null) {
            plan.check(existing, filled(existing));
            return 0;
        }
        // The original retention is not known, and the default could delete the records at once.
        var topic =
                new NewTopic(
                        plan.topic(),
                        -1,
                        (short) -1,
                        plan.assignments(strays),
                        Map.of(TopicConfigs.RETENTION_MS, "-1"));
        cluster.execute(
                cluster.admin().createTopic(topic, dryRun),
                now -> dryRun || now.topic(topic.name()) != null);
        return topic.assignments().size();
    }

    /** The partitions that are known to have records. The broker checks this again. */
    private Set<Integer> filled(@Nullable TopicImage topic) {
        var filled = new HashSet<Integer>();
        if (topic != null) {
            List<TopicPartition> online =
                    topic.partitions().stream()
                            .filter(PartitionImage::hasLeader)
                            .map(each -> new TopicPartition(topic.name(), each.partition()))
                            .toList();
            reader.offsets(online, PartitionReader.LATEST)
                    .join()
                    .forEach((partition, end) -> {
                        if (end instanceof CallResult.Success<Long> given && given.value() > 0) {
                            filled.add(partition.partition());
                        }
                    });
        }
        return filled;
    }

    /** An adopted log rejects reads until the controller has elected its replica. */
    private long awaitEnd(TopicPartition partition) {
        CallResult<Long> end =
                retry(() -> reader.offset(partition, PartitionReader.LATEST), _ -> true);
        return Cluster.valueOrThrow(
                end instanceof CallResult.Success<Long>
                        ? end
                        : CallResult.<Long>failure(
                                ErrorCode.REQUEST_TIMED_OUT,
                                "The log was adopted, but %s is not readable after %d ms. See `taffrail cluster health`."
                                        .formatted(partition, RETRIES_MAX * RETRY_MS)));
    }

    static <T> CallResult<T> retry(
            Supplier<CompletableFuture<CallResult<T>>> request, Predicate<ErrorCode> isRetriable) {
        for (int retries = 0; ; retries++) {
            CallResult<T> response = request.get().join();
            if (retries == RETRIES_MAX
                    || !(response instanceof CallResult.Failure<T> rejected)
                    || !isRetriable.test(rejected.rejected().reason())) {
                return response;
            }
            new CompletableFuture<Boolean>()
                    .completeOnTimeout(true, RETRY_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }
}
