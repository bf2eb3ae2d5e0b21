package io.taffrail.gateway.clusterclient.kafka;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.QueueLeaders;
import io.taffrail.gateway.clusterclient.QueueSession;
import io.taffrail.gateway.clusterclient.Receipt;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.clusterclient.WorkQueue.Redriven;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.config.DeadLetterPermissions;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.QueueDefaults;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.TopicCreation;
import io.taffrail.protocol.records.DeadLetter;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.protocol.wire.QueuedRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * A queue accessed over the Kafka protocol. It checks the user's permissions as the share group
 * APIs do.
 */
final class WireWorkQueue implements WorkQueue {

    private final NodeRequests requests;
    private final QueueLeaders leaders;
    private final QueueWatches watches;
    private final LeaderTurns turns;
    private final String topicName;
    private final String group;
    private final Access user;

    /**
     * @param requests sends requests as the gateway itself
     */
    WireWorkQueue(
            NodeRequests requests,
            QueueWatches watches,
            LeaderTurns turns,
            String topicName,
            String group,
            Access user) {
        this.requests = requests;
        this.leaders = new WireQueueLeaders(requests);
        this.watches = watches;
        this.turns = turns;
        this.topicName = topicName;
        this.group = group;
        this.user = user;
    }

    CallResult<TopicImage> topic(Operation onGroup, Operation onTopic) {
        MetadataImage image = requests.image();
        if (image.clusterId().isEmpty()) {
            return CallResult.failure(
                    ErrorCode.NETWORK_EXCEPTION, "this gateway has no cluster metadata yet: retry");
        }
        if (!user.allows(onGroup, ResourceKind.GROUP, group)) {
            return CallResult.failure(
                    ErrorCode.GROUP_AUTHORIZATION_FAILED,
                    "%s on group %s is required: add an ACL".formatted(onGroup, group));
        }
        if (!user.allows(onTopic, ResourceKind.TOPIC, topicName)) {
            return CallResult.failure(
                    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                    "%s on topic %s is required: add an ACL".formatted(onTopic, topicName));
        }
        TopicImage topic = image.topic(topicName);
        if (group.isEmpty()) {
            return CallResult.failure(
                    ErrorCode.INVALID_GROUP_ID, "the group id is empty: specify a group");
        }
        return topic == null
                ? CallResult.failure(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                        "topic " + topicName + " does not exist: create it first")
                : CallResult.of(topic);
    }

    private CompletableFuture<List<QueueResult>> toAll(
            TopicImage topic, Action action, long offset) {
        return leaders.send(
                QueueCommand.of(
                        group,
                        topic.id(),
                        action,
                        topic.partitions().stream()
                                .map(each -> new Item(each.partition(), offset, 0))
                                .toList()));
    }

    private <R extends ApiMessage, T> CompletableFuture<CallResult<T>> toCoordinator(
            ApiMessage request, Class<R> type, Function<R, CallResult<T>> read) {
        var coordinators = new CoordinatorCalls(requests);

        return WireQueueLeaders.retried(
                () ->
                        ensureOffsetsTopic(coordinators)
                                .thenCompose(_ -> coordinators.send(group, request, type, read)),
                response -> response.fold(_ -> false, WireQueueLeaders::isTransient));
    }

    private CompletableFuture<?> ensureOffsetsTopic(CoordinatorCalls coordinators) {
        return coordinators.hasOffsetsTopic()
                ? completedFuture(null)
                : new TopicCreation(requests.link())
                        .create(List.of(CoordinatedTopics.CONSUMER_OFFSETS));
    }

    @Override
    public CompletableFuture<CallResult<Done>> create() {
        return register()
                .thenCompose(registered ->
                        registered
                                .flatMap(_ -> topic(Operation.READ, Operation.READ))
                                .thenRequest(this::createState));
    }

    private CompletableFuture<CallResult<Done>> createState(TopicImage topic) {
        long metadataMs = requests.image().recovery().times().lastMs();
        return toAll(topic, Action.CREATE, metadataMs)
                .thenApply(results -> {
                    Rejection error = QueueResult.firstError(results);
                    return error == null ? CallResult.of(Done.DONE) : CallResult.failure(error);
                });
    }

    @Override
    public CompletableFuture<CallResult<Boolean>> exists() {
        return topic(Operation.READ, Operation.READ).thenRequest(this::exists);
    }

    private CompletableFuture<CallResult<Boolean>> exists(TopicImage topic) {
        return leaders.send(
                        QueueCommand.of(group, topic.id(), Action.DESCRIBE, List.of(Item.of(0))))
                .thenApply(results -> {
                    Rejection error = QueueResult.firstError(results);
                    return error == null || error.reason() == ErrorCode.GROUP_ID_NOT_FOUND
                            ? CallResult.of(error == null)
                            : CallResult.failure(error);
                });
    }

    @Override
    public CompletableFuture<CallResult<Boolean>> isGroupInUse() {
        if (!new CoordinatorCalls(requests).hasOffsetsTopic()) {
            return completedFuture(CallResult.of(false));
        }
        var allTopics =
                new DescribeShareGroupOffsetsRequestGroup().setGroupId(group).setTopics(null);
        return toCoordinator(
                new DescribeShareGroupOffsetsRequestData().setGroups(List.of(allTopics)),
                DescribeShareGroupOffsetsResponseData.class,
                this::hasStarted);
    }

    private CallResult<Boolean> hasStarted(DescribeShareGroupOffsetsResponseData response) {
        var described = response.groups().getFirst();
        CallResult<Done> known =
                ControllerCalls.done(
                        described.errorCode(), described.errorMessage(), "group " + group);
        for (var topic : described.topics()) {
            for (var partition : topic.partitions()) {
                if (partition.startOffset() >= 0) {
                    return CallResult.of(true);
                }
                if (CallErrors.isError(partition.errorCode())) {
                    known =
                            CallErrors.of(
                                    partition.errorCode(),
                                    partition.errorMessage(),
                                    "group " + group);
                }
            }
        }
        return known.map(_ -> false);
    }

    @Override
    public CompletableFuture<CallResult<Done>> register() {
        return topic(Operation.READ, Operation.READ).thenRequest(_ -> addToGroup());
    }

    /** A topic without partitions resets nothing, and only adds the topic to the group. */
    private CompletableFuture<CallResult<Done>> addToGroup() {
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
    public CompletableFuture<CallResult<Done>> delete() {
        var request =
                new DeleteShareGroupOffsetsRequestData()
                        .setGroupId(group)
                        .setTopics(
                                List.of(
                                        new DeleteShareGroupOffsetsRequestData
                                                        .DeleteShareGroupOffsetsRequestTopic()
                                                .setTopicName(topicName)));

        return topic(Operation.DELETE, Operation.READ)
                .thenRequest(topic ->
                        hasDeadLetters(topic)
                                .thenCompose(hasLetters ->
                                        toCoordinator(
                                                        request,
                                                        DeleteShareGroupOffsetsResponseData.class,
                                                        this::deletionResult)
                                                .thenCompose(deleted ->
                                                        hasLetters
                                                                ? deleted.thenRequest(_ ->
                                                                        skipDeadLetters()
                                                                                .thenApply(_ ->
                                                                                        deleted))
                                                                : completedFuture(deleted))));
    }

    private CompletableFuture<Boolean> hasDeadLetters(TopicImage topic) {
        return toAll(topic, Action.DESCRIBE, -1)
                .thenApply(results ->
                        results.stream()
                                .map(QueueResult::counts)
                                .anyMatch(counts ->
                                        counts != null
                                                && counts.deadLettered() + counts.deadLettering()
                                                        > 0));
    }

    /**
     * A later queue of this name has its own outcomes, so it must not redrive these letters. If
     * this fails, it can run their records once more.
     */
    private CompletableFuture<?> skipDeadLetters() {
        return CompletableFuture.allOf(
                deadLetterTopics().stream()
                        .map(topic -> letters(topic.name()).skipToEnd(topic))
                        .toArray(CompletableFuture<?>[]::new));
    }

    /** The existing topics that a redrive reads. */
    private List<TopicImage> deadLetterTopics() {
        return QueueDefaults.redrivenTopics(requests.image(), group);
    }

    @Override
    public CompletableFuture<Long> waitingDeadLetters(long written) {
        CompletableFuture<Long> unread = CompletableFuture.completedFuture(0L);
        for (TopicImage topic : written == 0 ? List.<TopicImage>of() : deadLetterTopics()) {
            unread =
                    unread.thenCombine(
                            letters(topic.name()).toAll(topic, Action.DESCRIBE, -1),
                            (sum, partitions) ->
                                    sum
                                            + partitions.stream()
                                                    .mapToLong(each ->
                                                            each.counts()
                                                                            instanceof
                                                                            QueueCounts counts
                                                                    ? counts.lag()
                                                                    : written)
                                                    .sum());
        }
        return unread.thenApply(sum -> Math.min(sum, written));
    }

    private CompletableFuture<?> skipToEnd(TopicImage topic) {
        // The first reset fills the gaps between unfinished records, so that the lag reaches the
        // end.
        return create().thenCompose(_ -> reset(topic, QueueCounts::startOffset))
                .thenCompose(_ -> reset(topic, counts -> counts.startOffset() + counts.lag()));
    }

    private CompletableFuture<?> reset(TopicImage topic, ToLongFunction<QueueCounts> offset) {
        return toAll(topic, Action.DESCRIBE, -1)
                .thenCompose(results -> {
                    List<Item> items = new ArrayList<>();
                    for (int partition = 0; partition < results.size(); partition++) {
                        QueueCounts counts = results.get(partition).counts();
                        if (counts != null) {
                            items.add(new Item(partition, offset.applyAsLong(counts), 0));
                        }
                    }
                    return leaders.send(QueueCommand.of(group, topic.id(), Action.RESET, items));
                });
    }

    private CallResult<Done> deletionResult(DeleteShareGroupOffsetsResponseData response) {
        if (response.responses().isEmpty()) {
            return ControllerCalls.done(
                    response.errorCode(), response.errorMessage(), "group " + group);
        }
        var topic = response.responses().getFirst();
        return ControllerCalls.done(topic.errorCode(), topic.errorMessage(), "group " + group);
    }

    @Override
    public CompletableFuture<CallResult<List<QueueResult>>> counts() {
        return topic(Operation.DESCRIBE, Operation.DESCRIBE)
                .thenRequest(topic -> toAll(topic, Action.DESCRIBE, -1).thenApply(CallResult::of));
    }

    @Override
    public QueueSession open(int limit, Supplier<CallResult<Done>> onMissing) {
        return new WireQueueSession(requests, this, turns, group, limit, onMissing);
    }

    @Override
    public CompletableFuture<?> awaitRecords(long waitMs) {
        return topic(Operation.READ, Operation.READ)
                .<CompletableFuture<?>>fold(
                        topic -> watches.awaitRecords(group, topic.id(), waitMs),
                        CompletableFuture::completedFuture);
    }

    @Override
    public CompletableFuture<CallResult<List<QueueResult>>> settle(
            List<String> receipts, Action action, long millis, @Nullable String reason) {
        if (action.compareTo(Action.ACCEPT) < 0) {
            throw new IllegalArgumentException(action + " does not settle a record");
        }

        return topic(Operation.READ, Operation.READ)
                .thenRequest(topic ->
                        settle(
                                topic,
                                receipts,
                                new QueueCommand(
                                        group, topic.id(), action, millis, reason, List.of())));
    }

    private CompletableFuture<CallResult<List<QueueResult>>> settle(
            TopicImage topic, List<String> receipts, QueueCommand command) {
        Rejection rejection = command.rejection();
        if (rejection != null) {
            return completedFuture(CallResult.failure(rejection));
        }
        List<Optional<Item>> items = receipts.stream().map(text -> item(topic, text)).toList();
        var invalid =
                QueueResult.failed(
                        ErrorCode.INVALID_REQUEST,
                        "the receipt is damaged, or is not for group %s on the current topic %s: send it as it was received"
                                .formatted(group, topicName));
        return leaders.send(command.with(items.stream().flatMap(Optional::stream).toList()))
                .thenApply(results -> {
                    Iterator<QueueResult> next = results.iterator();
                    return CallResult.of(
                            items.stream()
                                    .map(each -> each.isPresent() ? next.next() : invalid)
                                    .toList());
                });
    }

    /** The record that a receipt identifies, if the receipt is for this queue. */
    private Optional<Item> item(TopicImage topic, String receipt) {
        return Optional.ofNullable(Receipt.decode(receipt, group))
                .filter(each -> each.topicId().equals(topic.id()))
                .filter(each -> topic.partition(each.partition()) != null)
                .map(each -> new Item(each.partition(), each.offset(), each.token()));
    }

    @Override
    public CompletableFuture<CallResult<Boolean>> skip(int partition, long offset) {
        return toOne(Action.SKIP, new Item(partition, offset, 0), result -> !result.isUnchanged());
    }

    @Override
    public CompletableFuture<CallResult<Boolean>> resend(int partition, long offset) {
        return toOne(
                Action.REDRIVE, new Item(partition, offset, 0), result -> !result.isUnchanged());
    }

    @Override
    public CompletableFuture<CallResult<QueuedRecord>> inspect(Item record) {
        return toOne(Action.INSPECT, record, result -> Objects.requireNonNull(result.record()));
    }

    @Override
    public CompletableFuture<CallResult<Done>> rewind(List<Item> from) {
        return toEach(Action.REWIND, from);
    }

    @Override
    public CompletableFuture<CallResult<Done>> drop(List<Item> keys) {
        return toEach(Action.DROP_KEY, keys);
    }

    private CompletableFuture<CallResult<Done>> toEach(Action action, List<Item> items) {
        return topic(Operation.READ, Operation.READ)
                .thenRequest(topic ->
                        leaders.send(QueueCommand.of(group, topic.id(), action, items))
                                .thenApply(results ->
                                        QueueResult.firstError(results) instanceof Rejection error
                                                ? CallResult.failure(error)
                                                : CallResult.of(Done.DONE)));
    }

    private <T> CompletableFuture<CallResult<T>> toOne(
            Action action, Item record, Function<QueueResult, T> read) {
        return topic(Operation.READ, Operation.READ)
                .thenRequest(topic -> toOne(topic, action, record, read));
    }

    private <T> CompletableFuture<CallResult<T>> toOne(
            TopicImage topic, Action action, Item record, Function<QueueResult, T> read) {
        if (topic.partition(record.partition()) == null) {
            return completedFuture(
                    CallResult.failure(
                            ErrorCode.INVALID_REQUEST,
                            "topic %s has no partition %d: use 0 to %d"
                                    .formatted(
                                            topicName,
                                            record.partition(),
                                            topic.partitions().size() - 1)));
        }
        return leaders.send(QueueCommand.of(group, topic.id(), action, List.of(record)))
                .thenApply(results -> {
                    Rejection error = QueueResult.firstError(results);
                    return error == null
                            ? CallResult.of(read.apply(results.getFirst()))
                            : CallResult.failure(error);
                });
    }

    @Override
    public CallResult<Redriven> redrive(int lettersMax, Predicate<DeadLetter> isSelected) {
        return topic(Operation.READ, Operation.READ)
                .flatMap(topic -> redrive(topic, lettersMax, isSelected, leaders));
    }

    @Override
    public CallResult<Redriven> dismiss(int lettersMax, Predicate<DeadLetter> isSelected) {
        QueueLeaders nobody =
                command ->
                        completedFuture(
                                Collections.nCopies(command.items().size(), QueueResult.DONE));
        return topic(Operation.READ, Operation.READ)
                .flatMap(topic -> redrive(topic, lettersMax, isSelected, nobody));
    }

    /**
     * @param receiver makes the selected records available again
     */
    private CallResult<Redriven> redrive(
            TopicImage topic,
            int lettersMax,
            Predicate<DeadLetter> isSelected,
            QueueLeaders receiver) {
        MetadataImage image = requests.image();
        String own =
                ShareConfigs.value(
                        EffectiveConfigs.ofCluster(image), group, ShareConfigs.DEAD_LETTER_TOPIC);
        // The queue may have had dead letters before it got its present topic for them.
        var names = new LinkedHashSet<String>();
        if (!own.isEmpty() && !own.equals(QueueDefaults.deadLetterTopic(image, group))) {
            names.add(own);
        }
        QueueDefaults.redrivenTopics(image, group).forEach(each -> names.add(each.name()));
        for (String name : names) {
            if (!DeadLetterPermissions.isShared(image, name)
                    && !user.allows(Operation.READ, ResourceKind.TOPIC, name)) {
                return CallResult.failure(
                        ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                        (name.equals(own)
                                        ? "READ on the dead-letter topic of group %s is required: add an ACL"
                                        : "READ on the former dead-letter topics of group %s is required: add an ACL, or delete them")
                                .formatted(group));
            }
        }
        CallResult<Redriven> result = null;
        for (String name : names) {
            var redrive = new Redrive(receiver, group, topic, image, letters(name), isSelected);
            result =
                    result == null
                            ? redrive.run(lettersMax)
                            : result.map(earlier -> redrive.after(earlier, lettersMax));
        }
        return result == null
                ? CallResult.of(new Redriven(0, 0, List.of(), 0, List.of(), 0L))
                : result;
    }

    /** This queue's progress in redriving from a dead-letter topic. */
    private WireWorkQueue letters(String deadLetterTopic) {
        return new WireWorkQueue(
                requests,
                watches,
                turns,
                deadLetterTopic,
                DeadLetter.redriveGroup(topicName, group),
                Access.unrestricted(user.caller()));
    }
}
