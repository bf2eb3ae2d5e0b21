package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.coordinator.Call;
import io.taffrail.gateway.coordinator.ShardPorts;
import io.taffrail.gateway.coordinator.ShardRuntime;
import io.taffrail.gateway.coordinator.group.DirectoryRequest.SurveyGroups;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupRequest;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.machine.GroupMachine;
import io.taffrail.gateway.coordinator.group.share.ShareLimits;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.OwnGroups;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.CoordinatorShards;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The group coordinator of this gateway, which runs the partitions of {@code __consumer_offsets}
 * that the gateway owns.
 */
public final class GroupCoordinator implements Shards, OwnGroups, AutoCloseable {

    private static final String TOPIC = CoordinatedTopics.CONSUMER_OFFSETS;

    private final ShardPorts ports;
    private final Map<String, String> properties;
    private final ShardRuntime<GroupRequest<?>, GroupEntry> runtime;
    private volatile GroupSettings settings = GroupSettings.DEFAULT;
    private volatile EffectiveConfigs configs = EffectiveConfigs.ofCluster(MetadataImage.EMPTY);
    private volatile int batchBytesMax = Integer.MAX_VALUE;

    /**
     * @param properties local settings under Kafka's names, which apply unless the cluster
     * overrides them
     */
    public GroupCoordinator(ShardPorts ports, Map<String, String> properties) {
        this.ports = ports;
        this.properties = Map.copyOf(properties);
        this.runtime =
                new ShardRuntime<>(
                        ports,
                        TOPIC,
                        () ->
                                new GroupMachine(
                                        () -> settings,
                                        groupId -> ShareLimits.of(configs, groupId)),
                        new GroupRecords(),
                        () -> batchBytesMax);
    }

    /**
     * Loads the partitions that the controller has assigned to this gateway, and unloads the
     * others.
     */
    public void follow(MetadataImage image) {
        configs = new EffectiveConfigs(image, ports.nodeId(), properties);
        settings = GroupSettings.of(configs);
        batchBytesMax = configs.topicInt(TOPIC, TopicConfigs.MAX_MESSAGE_BYTES);
        runtime.follow(image);
    }

    @Override
    public <R> CompletableFuture<Answer<R>> ask(GroupRequest<R> request) {
        var answer = new CompletableFuture<Answer<R>>();
        return submit(request.groupId(), Call.of(request, answer), answer);
    }

    @Override
    public <R> CompletableFuture<Answer<R>> askInOrder(GroupRequest<R> request, long sentAfterNs) {
        var answer = new CompletableFuture<Answer<R>>();
        return submit(request.groupId(), Call.inOrder(request, answer, sentAfterNs), answer);
    }

    private <R> CompletableFuture<Answer<R>> submit(
            String groupId,
            Call<? extends GroupRequest<?>> call,
            CompletableFuture<Answer<R>> answer) {
        TopicImage topic = ports.image().get().topic(TOPIC);
        if (topic == null) {
            return CompletableFuture.completedFuture(
                    Answer.refused(
                            ErrorCode.NOT_COORDINATOR,
                            "no groups exist yet: find the coordinator first"));
        }
        runtime.submit(CoordinatorShards.shardOf(groupId, topic.partitions().size()), call);
        return answer;
    }

    @Override
    public <R> CompletableFuture<Answer<R>> askShard(int shard, GroupRequest<R> request) {
        var answer = new CompletableFuture<Answer<R>>();
        runtime.submit(shard, Call.of(request, answer));
        return answer;
    }

    @Override
    public <R> CompletableFuture<List<Answer<R>>> askAll(GroupRequest<R> request) {
        if (!runtime.isStarted()) {
            // Its groups would look deleted.
            return CompletableFuture.completedFuture(
                    List.of(
                            Answer.refused(
                                    ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                                    "the gateway is starting: retry")));
        }
        return runtime.owned()
                .thenCompose(shards -> {
                    var answers = new ArrayList<CompletableFuture<Answer<R>>>();
                    for (int shard : shards) {
                        var answer = new CompletableFuture<Answer<R>>();
                        runtime.submit(shard, Call.of(request, answer));
                        answers.add(answer);
                    }
                    return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                            .thenApply(_ -> answers.stream().map(CompletableFuture::join).toList());
                });
    }

    @Override
    public CompletableFuture<List<OwnGroup>> survey() {
        return askAll(new SurveyGroups())
                .thenApply(answers -> {
                    List<OwnGroup> groups = new ArrayList<>();
                    for (Answer<List<OwnGroup>> answer : answers) {
                        if (answer instanceof Answer.Given<List<OwnGroup>> given) {
                            groups.addAll(given.value());
                        }
                    }
                    return groups;
                });
    }

    /** Stops its thread. Later requests get no response. */
    @Override
    public void close() {
        ports.loop().close();
    }
}
