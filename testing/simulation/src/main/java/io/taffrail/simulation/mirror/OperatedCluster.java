package io.taffrail.simulation.mirror;

import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.kafka.Administration.Commit;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Groups;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.kafka.ShareGroups;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Creator;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.CredentialChanged;
import io.taffrail.kernel.metadata.MetadataEvent.InboundChanged;
import io.taffrail.kernel.metadata.MetadataEvent.WebhookChanged;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.simulation.backup.KeyErasure;
import io.taffrail.simulation.backup.Site;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** What operators and applications do in one simulated cluster, and what they find there. */
final class OperatedCluster {

    static final List<String> TOPICS = List.of("a", "b", "c");

    /** Each name is that of a consumer group at some times, and of a queue at others. */
    static final List<String> GROUPS = List.of("g", "h");

    /** Each write has one record of each. */
    static final List<String> KEYS = List.of("key-0", "key-1", "key-2");

    private static final Caller OWNER = Caller.anonymous("");
    private static final String NAME = "partner";

    private final Site site;
    private final Connections sockets;
    private final Router router;
    private final PublicCluster cluster;
    private int changes;

    enum Kind {
        RECORDS,
        OFFSET,
        QUEUE,
        USER,
        WEBHOOK,
        ENDPOINT
    }

    /**
     * @param topic empty for a user
     */
    record Subject(Kind kind, String topic, String name) {}

    OperatedCluster(Site site) {
        this.site = site;
        this.sockets = Release.TAFFRAIL.of(site);
        this.router = new Router(sockets, site.newRun(1_000));
        this.cluster = new PublicCluster(sockets, site.newRun(1_000), "the cluster");
        router.metadata();
        cluster.awaitLayout();
    }

    boolean has(String topic) {
        return site.image().topic(topic) != null;
    }

    boolean isPromoted(String topic) {
        return has(topic) && !MirrorConfigs.isMirrored(site.image(), topic);
    }

    /** Creates the topic if necessary. */
    void write(String topic) {
        new Administration(router).createTopic(topic, 1, 1, Map.of(), false);
        var batch = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        for (String key : KEYS) {
            batch.append(
                    site.clock.nowMs(),
                    key.getBytes(StandardCharsets.UTF_8),
                    new byte[++changes],
                    List.of());
        }
        new Logs(router).append(partitionOf(topic), batch.build());
    }

    void erase(String topic, String key) {
        if (router.metadata().image().topic(topic) instanceof TopicImage existing) {
            KeyErasure.of(router, existing, key, new UUID(0, ++changes)).start(router);
            awaitErasures();
        }
    }

    /** Waits until no read returns erased records. */
    void awaitErasures() {
        while (router.metadata().image().erasures().all().stream()
                .anyMatch(each -> !each.progress().isHidden())) {
            site.sleeper.sleep(100);
        }
    }

    void delete(String topic) {
        if (site.image().topic(topic) instanceof TopicImage existing) {
            site.world.controllers().propose(new DeleteTopic(existing.id()), _ -> {});
            site.sleeper.sleep(500);
        }
    }

    long end(String topic) {
        return new Logs(router).highWatermark(partitionOf(topic));
    }

    private PartitionRef partitionOf(String topic) {
        return PartitionRef.allOf(Objects.requireNonNull(router.metadata().image().topic(topic)))
                .getFirst();
    }

    /** Moves a group or a queue. A group of the other type is deleted first. */
    void move(String group, boolean isQueue, String topic, long offset) {
        if (groups().get(group) instanceof Groups.Group old && old.isShareGroup() != isQueue) {
            deleteGroup(group);
        }
        if (isQueue) {
            cluster.retry(
                    "move a queue",
                    () -> {
                        new ShareGroups(cluster)
                                .reset(site.gateway(), group, topic, Map.of(0, offset));
                        return true;
                    });
        } else {
            new Administration(router).commit(group, List.of(new Commit(topic, 0, offset, "")));
        }
    }

    void deleteGroup(String group) {
        boolean isQueue = groups().get(group) instanceof Groups.Group old && old.isShareGroup();
        for (Commit each : isQueue ? offsetsOf(group, true) : List.<Commit>of()) {
            cluster.retry(
                    "delete a queue",
                    () -> {
                        new ShareGroups(cluster).delete(site.gateway(), group, each.topic());
                        return true;
                    });
        }
        send(new DeleteGroupsRequestData().setGroupsNames(List.of(group)));
    }

    /** A consumer joins the group, reads the topic to its end, and leaves. */
    void consume(String group, String topic) {
        var heartbeat =
                new ConsumerGroupHeartbeatRequestData()
                        .setGroupId(group)
                        .setMemberId("member-" + ++changes);
        send(
                heartbeat
                        .duplicate()
                        .setRebalanceTimeoutMs(10_000)
                        .setSubscribedTopicNames(List.of(topic))
                        .setTopicPartitions(List.of()));
        site.sleeper.sleep(1_000);
        send(heartbeat.setMemberEpoch(-1));
        move(group, false, topic, end(topic));
    }

    private void send(ApiMessage request) {
        cluster.retry("change a group", () -> sockets.send(site.gateway(), request, (short) 1));
    }

    /** Creates the user, or deletes it if it exists. */
    void toggleUser(String user) {
        String mechanism = "SCRAM-SHA-512";
        String salt = "%08d".formatted(++changes);
        change(
                new CredentialChanged(
                        user,
                        mechanism,
                        site.image().access().credentials(user).isEmpty()
                                ? new ScramCredential(mechanism, salt, salt, salt, 4096)
                                : null));
    }

    void toggleWebhook(String topic) {
        var id = new Webhook.Id(topic, NAME);
        boolean creates = has(topic) && !site.image().access().webhooks().containsKey(id);
        change(
                new WebhookChanged(
                        id,
                        creates
                                ? new Webhook(
                                        id,
                                        new UUID(0, ++changes),
                                        "http://partner/" + changes,
                                        1,
                                        OWNER,
                                        0,
                                        List.of(new Webhook.Secret("secret", Long.MAX_VALUE)),
                                        Webhook.Format.PLAIN)
                                : null));
    }

    void toggleEndpoint(String topic) {
        var id = new InboundEndpoint.Id(topic, NAME);
        boolean creates = has(topic) && !site.image().access().inbound().containsKey(id);
        var urlId = new UUID(0, ++changes);
        change(
                new InboundChanged(
                        id,
                        creates
                                ? new InboundEndpoint(
                                        id,
                                        urlId,
                                        urlId,
                                        Map.of(),
                                        new Creator(OWNER, 0),
                                        List.of())
                                : null));
    }

    private void change(MetadataEvent event) {
        new Administration(router).importMetadata(List.of(event));
    }

    /** Everything that applications depend on. */
    Map<Subject, Object> state() {
        Map<Subject, Object> state = new LinkedHashMap<>();
        TOPICS.stream()
                .filter(this::has)
                .forEach(topic -> state.put(new Subject(Kind.RECORDS, topic, ""), valuesOf(topic)));
        groups().forEach((name, group) ->
                offsetsOf(name, group.isShareGroup())
                        .forEach(each ->
                                state.put(
                                        new Subject(
                                                group.isShareGroup() ? Kind.QUEUE : Kind.OFFSET,
                                                each.topic(),
                                                name),
                                        group.isShareGroup() ? nextJob(each) : each.offset())));
        AccessImage access = site.image().access();
        access.users()
                .forEach(user ->
                        state.put(new Subject(Kind.USER, "", user), access.credentials(user)));
        access.webhooks()
                .forEach((id, each) ->
                        state.put(new Subject(Kind.WEBHOOK, id.topic(), NAME), each.url()));
        access.inbound()
                .forEach((id, each) ->
                        state.put(new Subject(Kind.ENDPOINT, id.topic(), NAME), each.path()));
        return state;
    }

    /** A queue passes erased offsets whenever it reads them. */
    private long nextJob(Commit start) {
        return valuesOf(start.topic()).keySet().stream()
                .filter(offset -> offset >= start.offset())
                .findFirst()
                .orElse(Math.max(start.offset(), end(start.topic())));
    }

    /** By offset, the length of each value, which identifies its write. */
    Map<Long, Integer> valuesOf(String topic) {
        Map<Long, Integer> values = new TreeMap<>();
        for (long offset = 0, end = end(topic); offset < end; ) {
            var fetched = new Logs(router).fetch(partitionOf(topic), offset, -1, 1 << 20);
            for (var batch : MemoryRecords.readableRecords(fetched.batches()).batches()) {
                if (!batch.isControlBatch()) {
                    batch.forEach(record -> values.put(record.offset(), record.valueSize()));
                }
                offset = batch.nextOffset();
            }
        }
        return values;
    }

    private Map<String, Groups.Group> groups() {
        return cluster.retry("list the groups", new Groups(cluster)::list);
    }

    private List<Commit> offsetsOf(String group, boolean isQueue) {
        return cluster.retry(
                "read a group",
                () ->
                        isQueue
                                ? new ShareGroups(cluster)
                                        .startOffsets(site.gateway(), group, _ -> true)
                                : Objects.requireNonNull(
                                                new Groups(cluster)
                                                        .offsets(
                                                                Map.of(group, site.gateway()), true)
                                                        .get(group))
                                        .orThrow());
    }
}
