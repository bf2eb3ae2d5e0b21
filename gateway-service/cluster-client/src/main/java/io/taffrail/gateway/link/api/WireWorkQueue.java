package io.taffrail.gateway.link.api;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin.Done;
import io.taffrail.gateway.link.QueueLeaders;
import io.taffrail.gateway.link.Receipt;
import io.taffrail.gateway.link.Received;
import io.taffrail.gateway.link.WorkQueue;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.protocol.api.TopicCreation;
import io.taffrail.protocol.records.DeadLetter;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.protocol.wire.SessionlessFetch;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** A queue over the wire. It checks the user's permissions as the share group APIs do. */
final class WireWorkQueue implements WorkQueue {

    private final NodeRequests requests;
    private final QueueLeaders leaders;
    private final QueueFetches fetches;
    private final String topicName;
    private final String group;
    private final Access user;

    /**
     * @param requests of the gateway itself
     */
    WireWorkQueue(
            NodeRequests requests,
            QueueFetches fetches,
            String topicName,
            String group,
            Access user) {
        this.requests = requests;
        this.leaders = new WireQueueLeaders(requests);
        this.fetches = fetches;
        this.topicName = topicName;
        this.group = group;
        this.user = user;
    }

    private Answer<TopicImage> topic(Operation onGroup, Operation onTopic) {
        MetadataImage image = requests.image();
        if (image.clusterId().isEmpty()) {
            return Answer.refused(
                    Rejection.NETWORK_EXCEPTION, "this gateway has no cluster metadata yet: retry");
        }
        if (!user.allows(onGroup, ResourceKind.GROUP, group)) {
            return Answer.refused(
                    Rejection.GROUP_AUTHORIZATION_FAILED,
                    "%s on group %s is required: add an ACL".formatted(onGroup, group));
        }
        if (!user.allows(onTopic, ResourceKind.TOPIC, topicName)) {
            return Answer.refused(
                    Rejection.TOPIC_AUTHORIZATION_FAILED,
                    "%s on topic %s is required: add an ACL".formatted(onTopic, topicName));
        }
        Rejected unsupported = QueueStateTopic.unsupported(image);
        TopicImage topic = image.topic(topicName);
        if (unsupported != null || group.isEmpty()) {
            return Answer.refused(
                    Objects.requireNonNullElse(
                            unsupported,
                            new Rejected(
                                    Rejection.INVALID_GROUP_ID,
                                    "the group id is empty: specify a group")));
        }
        return topic == null
                ? Answer.refused(
                        Rejection.UNKNOWN_TOPIC_OR_PARTITION,
                        "topic " + topicName + " does not exist: create it first")
                : Answer.of(topic);
    }

    private CompletableFuture<List<QueueResult>> toAll(TopicImage topic, Action action) {
        return leaders.send(
                QueueCommand.of(
                        group,
                        topic.id(),
                        action,
                        topic.partitions().stream()
                                .map(each -> Item.of(each.partition()))
                                .toList()));
    }

    private <R extends ApiMessage> CompletableFuture<Answer<Done>> toCoordinator(
            ApiMessage request, Class<R> type, Function<R, Answer<Done>> read) {
        var coordinators = new Coordinators(requests);
        return WireQueueLeaders.retried(
                () ->
                        (coordinators.areNeeded()
                                        ? CompletableFuture.<Void>completedFuture(null)
                                        : new TopicCreation(requests.link())
                                                .create(
                                                        List.of(
                                                                CoordinatedTopics
                                                                        .CONSUMER_OFFSETS)))
                                .thenCompose(_ -> coordinators.ask(group, request, type, read)),
                answer -> answer.fold(_ -> false, WireQueueLeaders::isTransient));
    }

    @Override
    public CompletableFuture<Answer<Done>> create() {
        return topic(Operation.READ, Operation.READ)
                .thenRequest(topic ->
                        register()
                                .thenCompose(registered ->
                                        registered.thenRequest(_ ->
                                                toAll(topic, Action.CREATE)
                                                        .thenApply(results ->
                                                                results.stream()
                                                                        .map(QueueResult::error)
                                                                        .filter(Objects::nonNull)
                                                                        .findFirst()
                                                                        .map(Answer::<Done>refused)
                                                                        .orElse(registered)))));
    }

    /** A topic without partitions resets nothing, and only adds the topic to the group. */
    private CompletableFuture<Answer<Done>> register() {
        var request = new AlterShareGroupOffsetsRequestData().setGroupId(group);
        request.topics()
                .add(
                        new AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic()
                                .setTopicName(topicName));
        return toCoordinator(
                request,
                AlterShareGroupOffsetsResponseData.class,
                response ->
                        ControllerCalls.done(
                                response.errorCode(), response.errorMessage(), "group " + group));
    }

    @Override
    public CompletableFuture<Answer<Done>> delete() {
        var request =
                new DeleteShareGroupOffsetsRequestData()
                        .setGroupId(group)
                        .setTopics(
                                List.of(
                                        new DeleteShareGroupOffsetsRequestData
                                                        .DeleteShareGroupOffsetsRequestTopic()
                                                .setTopicName(topicName)));
        return topic(Operation.DELETE, Operation.READ)
                .thenRequest(_ ->
                        toCoordinator(
                                request,
                                DeleteShareGroupOffsetsResponseData.class,
                                response ->
                                        response.responses().isEmpty()
                                                ? ControllerCalls.done(
                                                        response.errorCode(),
                                                        response.errorMessage(),
                                                        "group " + group)
                                                : ControllerCalls.done(
                                                        response.responses().getFirst().errorCode(),
                                                        response.responses()
                                                                .getFirst()
                                                                .errorMessage(),
                                                        "group " + group)));
    }

    @Override
    public CompletableFuture<Answer<List<QueueResult>>> counts() {
        return topic(Operation.DESCRIBE, Operation.DESCRIBE)
                .thenRequest(topic -> toAll(topic, Action.DESCRIBE).thenApply(Answer::of));
    }

    @Override
    public CompletableFuture<Answer<Received>> receive(int recordsMax, int bytesMax, long lockMs) {
        Rejected objection =
                recordsMax < 1
                        ? new Rejected(
                                Rejection.INVALID_REQUEST,
                                "the limit is " + recordsMax + ": use at least 1")
                        : new SessionlessFetch(lockMs).objection();
        if (objection != null) {
            return completedFuture(Answer.refused(objection));
        }
        return topic(Operation.READ, Operation.READ)
                .thenRequest(topic ->
                        acquire(new QueueFetches.Wish(group, topic, recordsMax, bytesMax, lockMs)));
    }

    @Override
    public CompletableFuture<?> awaitRecords(long waitMs) {
        return topic(Operation.READ, Operation.READ)
                .<CompletableFuture<?>>fold(
                        topic -> fetches.awaitRecords(group, topic.id(), waitMs),
                        CompletableFuture::completedFuture);
    }

    private CompletableFuture<Answer<Received>> acquire(QueueFetches.Wish wish) {
        var isMissing = new AtomicBoolean();
        return fetches.acquire(wish, () -> isMissing.set(true))
                .thenCompose(answer ->
                        !isMissing.get()
                                ? completedFuture(answer)
                                : create().thenCompose(created ->
                                        answer instanceof Answer.Given<Received>
                                                ? completedFuture(answer)
                                                : created.thenRequest(
                                                        _ -> fetches.acquire(wish, () -> {}))));
    }

    @Override
    public CompletableFuture<Answer<List<QueueResult>>> settle(
            List<String> receipts, Action action, long millis, @Nullable String reason) {
        if (action.compareTo(Action.ACCEPT) < 0) {
            throw new IllegalArgumentException(action + " does not settle a record");
        }
        return topic(Operation.READ, Operation.READ)
                .thenRequest(topic -> {
                    var command =
                            new QueueCommand(group, topic.id(), action, millis, reason, List.of());
                    Rejected objection = command.objection();
                    if (objection != null) {
                        return completedFuture(Answer.refused(objection));
                    }
                    List<Optional<Receipt>> decoded =
                            receipts.stream()
                                    .map(text ->
                                            Optional.ofNullable(Receipt.decode(text, group))
                                                    .filter(each ->
                                                            each.topicId().equals(topic.id())
                                                                    && topic.partition(
                                                                                    each
                                                                                            .partition())
                                                                            != null))
                                    .toList();
                    var invalid =
                            QueueResult.failed(
                                    Rejection.INVALID_REQUEST,
                                    "the receipt is damaged, or is not for group %s on the current topic %s: send it as it was received"
                                            .formatted(group, topicName));
                    return leaders.send(
                                    command.with(
                                            decoded.stream()
                                                    .flatMap(Optional::stream)
                                                    .map(each ->
                                                            new Item(
                                                                    each.partition(),
                                                                    each.offset(),
                                                                    each.token()))
                                                    .toList()))
                            .thenApply(results -> {
                                Iterator<QueueResult> next = results.iterator();
                                return Answer.of(
                                        decoded.stream()
                                                .map(each ->
                                                        each.isPresent() ? next.next() : invalid)
                                                .toList());
                            });
                });
    }

    @Override
    public CompletableFuture<Answer<Redriven>> redrive(int lettersMax) {
        return topic(Operation.READ, Operation.READ)
                .thenRequest(topic -> {
                    String name =
                            ShareConfigs.value(
                                    EffectiveConfigs.ofCluster(requests.image()),
                                    group,
                                    ShareConfigs.DEAD_LETTER_TOPIC);
                    if (name.isEmpty()) {
                        return completedFuture(
                                Answer.refused(
                                        Rejection.INVALID_REQUEST,
                                        "group %s has no dead-letter topic: set %s"
                                                .formatted(group, ShareConfigs.DEAD_LETTER_TOPIC)));
                    }
                    var letters =
                            new WireWorkQueue(
                                    requests,
                                    fetches,
                                    name,
                                    DeadLetter.redriveGroup(topicName, group),
                                    Access.toEverything(user.caller()));
                    return letters.receive(lettersMax, REDRIVE_BYTES_MAX, QueueCommand.BY_SETTING)
                            .thenComposeAsync(
                                    answer ->
                                            answer.thenRequest(received ->
                                                    new Redrive(leaders, group)
                                                            .run(topic, letters, received)),
                                    Scheduler.SYSTEM);
                });
    }
}
