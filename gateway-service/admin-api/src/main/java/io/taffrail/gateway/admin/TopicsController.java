package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.gateway.admin.Resources.Topic;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.Effect;
import io.taffrail.plan.MirroredChanges;
import io.taffrail.plan.Plan;
import io.taffrail.protocol.access.AuthorizedOperations;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists, creates, describes and deletes topics, and adds partitions. */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}/topics", produces = "application/json")
@Tag(name = "topics (v3)")
public final class TopicsController {

    /** The query parameter that requests the caller's authorized operations for each resource. */
    static final String AUTHORIZED_OPERATIONS = "include_authorized_operations";

    private static final int DEFAULT = -1;

    private final Cluster cluster;

    public TopicsController(Cluster cluster) {
        this.cluster = cluster;
    }

    @GetMapping
    Listing<Topic> list(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @RequestParam(name = AUTHORIZED_OPERATIONS, defaultValue = "false")
                    boolean includeAuthorizedOperations) {
        var addresses = Addresses.of(request, clusterId);
        return new Listing<>(
                "KafkaTopicList",
                addresses.list("topics"),
                cluster.topics(clusterId).stream()
                        .map(topic ->
                                resource(topic, clusterId, addresses, includeAuthorizedOperations))
                        .toList());
    }

    @GetMapping("/{topic}")
    Topic get(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String name,
            @RequestParam(name = AUTHORIZED_OPERATIONS, defaultValue = "false")
                    boolean includeAuthorizedOperations) {
        return resource(
                cluster.topic(clusterId, name),
                clusterId,
                Addresses.of(request, clusterId),
                includeAuthorizedOperations);
    }

    /**
     * Returns 201 with the topic and its URL, or 200 with the planned topic if the request is only
     * validated.
     */
    @PostMapping
    ResponseEntity<Topic> create(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @RequestBody Requests.NewTopic body) {
        cluster.image(clusterId);
        ClusterAdmin.NewTopic topic = newTopic(body);
        var addresses = Addresses.of(request, clusterId);
        if (Boolean.TRUE.equals(body.validateOnly())) {
            cluster.execute(cluster.admin().createTopic(topic, true));
            return ResponseEntity.ok(planned(topic, clusterId, addresses));
        }
        cluster.execute(
                cluster.admin().createTopic(topic, false),
                image -> image.topic(topic.name()) != null);
        return ResponseEntity.created(URI.create(addresses.topic(topic.name()).self()))
                .body(
                        resource(
                                cluster.existing(clusterId, topic.name()),
                                clusterId,
                                addresses,
                                false));
    }

    /** Increases the partition count, which cannot be reduced. */
    @PatchMapping("/{topic}")
    Topic change(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String name,
            @RequestBody Requests.TopicChange body) {
        Integer count = body.partitionsCount();
        if (count == null) {
            throw Cluster.invalid(
                    "The field partitions_count is required. It is the only property that this"
                            + " route can change.");
        }
        TopicImage before = cluster.topic(clusterId, name);
        boolean isChanged = before.partitions().size() != count;
        if (isChanged) {
            cluster.requireNotMirrored(name);
        }
        PlanRequest.of(request)
                .confirm(
                        () ->
                                Plan.of(
                                                "add_partitions",
                                                "topic_name",
                                                name,
                                                "topic_id",
                                                before.id(),
                                                "before",
                                                before.partitions().size(),
                                                "after",
                                                count)
                                        .withEffects(() ->
                                                Effect.ofGrowth(
                                                        before.partitions().size(),
                                                        count,
                                                        cluster.isCompacted(name))),
                        () -> {
                            if (isChanged) {
                                cluster.execute(
                                        cluster.admin().createPartitions(name, count, true));
                            }
                        });
        if (isChanged) {
            cluster.execute(
                    cluster.admin().createPartitions(name, count),
                    image -> image.partition(before.id(), count - 1) != null);
        }
        return get(request, clusterId, name, false);
    }

    @DeleteMapping("/{topic}")
    ResponseEntity<Void> delete(
            @PathVariable("cluster") String clusterId, @PathVariable("topic") String name) {
        TopicImage topic = cluster.topic(clusterId, name);
        PlanRequest.ofThread()
                .confirm(
                        () -> deletion(topic),
                        () -> cluster.execute(cluster.admin().deleteTopic(topic, true)));
        cluster.execute(
                cluster.admin().deleteTopic(topic, false),
                image -> image.topic(topic.id()) == null);
        return ResponseEntity.noContent().build();
    }

    private Plan deletion(TopicImage topic) {
        TopicUse.Readers readers = cluster.use().readers(cluster, topic.name());
        return Plan.of(
                        "delete_topic",
                        "topic_name",
                        topic.name(),
                        "topic_id",
                        topic.id(),
                        "partitions_count",
                        topic.partitions().size(),
                        "consumer_groups",
                        readers.groups(),
                        "queues",
                        readers.queues(),
                        "webhooks",
                        readers.webhooks())
                .withEffects(() ->
                        Stream.concat(ofRecords(topic).stream(), readers.effects().stream())
                                .toList());
    }

    private List<Effect> ofRecords(TopicImage topic) {
        Effect deletion = Effect.ofTopicDeletion(topic.name(), cluster.use().records(topic));
        List<Effect> effects = new ArrayList<>(List.of(deletion));
        if (ScheduleTopics.find(cluster.image(), topic.name()) != null) {
            effects.add(Effect.ofPendingRecords(topic.name()));
        }
        if (MirrorConfigs.isMirrored(cluster.image(), topic.name())) {
            effects.add(MirroredChanges.ofDeletion("Topic " + topic.name()));
        }
        cluster.image().access().inbound().keySet().stream()
                .filter(id -> id.topic().equals(topic.name()))
                .forEach(id ->
                        effects.add(
                                Effect.note(
                                        "The "
                                                + id
                                                + " rejects deliveries until the topic exists again.")));
        return effects;
    }

    private static ClusterAdmin.NewTopic newTopic(Requests.NewTopic body) {
        String name = body.topicName();
        if (name == null) {
            throw Cluster.invalid("The field topic_name is required.");
        }
        Map<Integer, List<Integer>> assignments = body.replicasAssignments();
        Map<String, String> configs = new LinkedHashMap<>();
        for (var config : orEmpty(body.configs())) {
            if (config.name() == null) {
                throw Cluster.invalid(
                        "Each entry in configs of topic " + name + " requires a name.");
            }
            if (config.value() != null) {
                configs.put(config.name(), config.value());
            }
        }
        int replication = orDefault(body.replicationFactor());
        if (replication != (short) replication) {
            throw Cluster.invalid(
                    "replication_factor "
                            + replication
                            + " is out of range. The limit is "
                            + Short.MAX_VALUE
                            + ".");
        }
        return new ClusterAdmin.NewTopic(
                name,
                orDefault(body.partitionsCount()),
                (short) replication,
                assignments == null ? Map.of() : assignments,
                configs);
    }

    private static int orDefault(@Nullable Integer number) {
        return number == null ? DEFAULT : number;
    }

    private static <T> List<T> orEmpty(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }

    private static Topic planned(
            ClusterAdmin.NewTopic topic, String clusterId, Addresses addresses) {
        int partitions =
                topic.assignments().isEmpty()
                        ? Math.max(topic.partitionCount(), 0)
                        : topic.assignments().size();
        int replicas =
                topic.assignments().isEmpty()
                        ? Math.max(topic.replicationFactor(), 0)
                        : topic.assignments().values().iterator().next().size();
        return resource(topic.name(), false, replicas, partitions, clusterId, addresses, List.of());
    }

    /**
     * @param includeAuthorizedOperations whether to include the caller's authorized operations on
     *     the topic
     */
    private Topic resource(
            TopicImage topic,
            String clusterId,
            Addresses addresses,
            boolean includeAuthorizedOperations) {
        List<PartitionImage> partitions = topic.partitions();
        int operations =
                includeAuthorizedOperations
                        ? AuthorizedOperations.ofTopic(cluster.caller().now(), topic.name())
                        : 0;
        return resource(
                topic.name(),
                topic.internal(),
                partitions.getFirst().replicas().size(),
                partitions.size(),
                clusterId,
                addresses,
                AuthorizedOperations.of(operations));
    }

    private static Topic resource(
            String name,
            boolean isInternal,
            int replicas,
            int partitions,
            String clusterId,
            Addresses addresses,
            List<Operation> authorizedOperations) {
        return new Topic(
                "KafkaTopic",
                addresses.topic(name),
                clusterId,
                name,
                isInternal,
                replicas,
                partitions,
                addresses.link("topics", name, "partitions"),
                addresses.link("topics", name, "configs"),
                addresses.link("topics", name, "partitions", "-", "reassignment"),
                authorizedOperations);
    }
}
