package io.taffrail.systemtest.stored;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.serialization.StringDeserializer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Lists what clients can read of a cluster, one line for each fact, in a fixed order. */
final class Contents {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final Set<ConfigSource> STORED =
            Set.of(ConfigSource.DYNAMIC_TOPIC_CONFIG, ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);

    private final SampleNodes nodes;
    private final Admin admin;
    private final List<String> lines = new ArrayList<>();

    private Contents(SampleNodes nodes, Admin admin) {
        this.nodes = nodes;
        this.admin = admin;
    }

    /**
     * @param level what the build that wrote the data supported
     */
    static List<String> of(SampleNodes nodes, Admin admin, int level) throws Exception {
        var contents = new Contents(nodes, admin);
        contents.add("cluster %s", admin.describeCluster().clusterId().get());
        contents.settings(new ConfigResource(ConfigResource.Type.BROKER, ""));
        contents.topics();
        if (level >= Workload.LEVEL_OF_GROUPS) {
            contents.offsets();
        }
        if (level >= Workload.LEVEL_OF_USERS) {
            contents.users();
            contents.schemas();
        }
        return contents.lines.stream().sorted().toList();
    }

    private void topics() throws Exception {
        List<String> names =
                admin.listTopics().names().get().stream()
                        .filter(name -> !name.startsWith("_"))
                        .toList();
        var partitions = new ArrayList<TopicPartition>();
        for (TopicDescription topic : admin.describeTopics(names).allTopicNames().get().values()) {
            add("topic %s %s", topic.name(), topic.topicId());
            settings(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()));
            for (TopicPartitionInfo each : topic.partitions()) {
                var partition = new TopicPartition(topic.name(), each.partition());
                add(
                        "replicas %s %s",
                        partition, each.replicas().stream().map(node -> node.id()).toList());
                partitions.add(partition);
            }
        }
        records(partitions);
    }

    private void records(List<TopicPartition> partitions) {
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        nodes.bootstrapServers(),
                        "isolation.level",
                        "read_committed",
                        "fetch.max.wait.ms",
                        10);
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            partitions.forEach(
                    each -> add("range %s %d %d", each, consumer.position(each), ends.get(each)));
            await().pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .atMost(TIMEOUT)
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(100)).forEach(this::record);
                        return partitions.stream()
                                .allMatch(each -> consumer.position(each) >= ends.get(each));
                    });
        }
    }

    private void record(ConsumerRecord<String, String> record) {
        add(
                "record %s-%d %d %d %s %s %s",
                record.topic(),
                record.partition(),
                record.offset(),
                record.timestamp(),
                record.key(),
                record.value(),
                Arrays.stream(record.headers().toArray())
                        .map(header -> header.key() + "=" + new String(header.value(), UTF_8))
                        .toList());
    }

    private void settings(ConfigResource resource) throws Exception {
        for (ConfigEntry entry :
                admin.describeConfigs(List.of(resource)).all().get().get(resource).entries()) {
            boolean isOwn =
                    resource.isDefault() || entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG;
            if (isOwn && STORED.contains(entry.source())) {
                add("setting '%s' %s=%s", resource.name(), entry.name(), entry.value());
            }
        }
    }

    private void offsets() throws Exception {
        for (GroupListing group : admin.listGroups().all().get()) {
            admin.listConsumerGroupOffsets(group.groupId())
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .forEach((partition, at) ->
                            add(
                                    "offset %s %s %d '%s'",
                                    group.groupId(), partition, at.offset(), at.metadata()));
        }
    }

    private void users() throws Exception {
        admin.describeUserScramCredentials()
                .all()
                .get()
                .forEach((user, description) ->
                        description
                                .credentialInfos()
                                .forEach(each ->
                                        add(
                                                "user %s %s %d",
                                                user, each.mechanism(), each.iterations())));
        admin.describeClientQuotas(ClientQuotaFilter.all())
                .entities()
                .get()
                .forEach((entity, quotas) -> add("quota %s %s", entity.entries(), quotas));
    }

    private void schemas() throws Exception {
        var request = HttpRequest.newBuilder(URI.create(nodes.httpUrl() + "/schemas")).build();
        try (var http = HttpClient.newHttpClient()) {
            var response = http.send(request, BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            for (JsonNode each : JsonMapper.shared().readTree(response.body())) {
                add(
                        "schema %s %s %s %s",
                        each.get("subject"),
                        each.get("version"),
                        each.get("id"),
                        each.get("schema"));
            }
        }
    }

    private void add(String format, Object... values) {
        lines.add(format.formatted(values));
    }
}
