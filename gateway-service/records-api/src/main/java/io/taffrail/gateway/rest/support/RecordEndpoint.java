package io.taffrail.gateway.rest.support;

import static io.taffrail.gateway.http.ProblemException.orProblem;
import static io.taffrail.gateway.rest.webhook.WebhookCalls.send;

import io.taffrail.gateway.body.JsonBody;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.clusterclient.WorkQueue.Redriven;
import io.taffrail.gateway.delivery.Target;
import io.taffrail.gateway.delivery.TargetHealth;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.route.RouteMatch;
import io.taffrail.gateway.http.route.RouteServlet;
import io.taffrail.gateway.queue.QueueOptions;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.rest.queue.QueueAdministration;
import io.taffrail.gateway.rest.webhook.TargetEndpoint;
import io.taffrail.gateway.rest.webhook.WebhookCalls;
import io.taffrail.gateway.rest.webhook.WebhookCalls.Owned;
import io.taffrail.gateway.webhook.DeliveryHistory;
import io.taffrail.gateway.webhook.Targets;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.plan.Plan;
import io.taffrail.protocol.records.DeadLetter;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueuedRecord;
import io.taffrail.protocol.wire.QueuedRecord.State;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Handles {@code …/records/{partition}/{offset}} of queues and webhooks. */
public final class RecordEndpoint {

    private static final int LETTERS_MAX = 1_000;
    private static final String DEAD_LETTERED = "dead_lettered";

    private record NoFields() {}

    /**
     * @param owned null for a queue
     */
    private record Subject(
            HttpCall call,
            WorkQueue queue,
            String group,
            @Nullable Owned owned,
            StoredRecord record) {

        @Nullable Targets targets() {
            return owned == null ? null : owned.outlet().targets();
        }

        boolean isRecordOf(DeadLetter letter) {
            return letter.partition() == record.partition() && letter.offset() == record.offset();
        }
    }

    @FunctionalInterface
    private interface Handler {
        void handle(Subject subject, RouteMatch path) throws IOException;
    }

    private final WebhookCalls calls;
    private final QueueServices services;

    public RecordEndpoint(WebhookCalls calls) {
        this.calls = calls;
        this.services = calls.services().queues();
    }

    public void addTo(RouteServlet servlet) {
        servlet.on("queues.record", ofQueue(this::describe));
        servlet.on("queues.resend", ofQueue(this::resend));
        servlet.on("webhooks.record", ofWebhook(this::describe));
        servlet.on("webhooks.resend", ofWebhook(this::resend));
        servlet.on("targets.skip", TargetEndpoint.ofKey(calls, this::skip));
    }

    private void skip(TargetEndpoint.OfKey of) throws IOException, InterruptedException {
        var _ = JsonBody.readOptional(of.request().body(), NoFields.class);
        var _ = of.existing();
        Webhook.Id webhook = of.request().id();
        WebhookRecordId id = WebhookCalls.recordOfQuery(of.call());
        var record =
                StoredRecord.read(
                        of.call(),
                        webhook.topic(),
                        id.partition(),
                        Long.toString(id.offset()),
                        calls.services(),
                        _ -> List.of());
        WorkQueue queue = calls.queue(of.call(), webhook);
        if (!of.key().equals(record.key())
                || orProblem(queue.inspect(record.item()).join()).state() == State.BLOCKED) {
            throw new ProblemException(
                    Problem.badRequest(
                            "offset %d of partition %d is not the target's next record: use the numbers of its failing_record"
                                    .formatted(id.offset(), id.partition())));
        }
        boolean isSkipped = orProblem(queue.skip(id.partition(), id.offset()).join());
        calls.workers().onSkipped(webhook, id, of.key(), isSkipped);
        if (isSkipped) {
            var _ = orProblem(of.targets().changeHealth(of.key(), TargetHealth::restarted));
        }
        send(of.call(), 200, Map.of("skipped", isSkipped));
    }

    private RouteServlet.Handler ofQueue(Handler handler) {
        return (call, path) -> {
            call.require(Operation.READ, ResourceKind.TOPIC, path.topic());
            var _ = JsonBody.readOptional(calls.body(call), NoFields.class);
            WorkQueue queue =
                    orProblem(services.directory())
                            .of(path.topic(), path.group(), call.caller().now());
            List<String> filter = filterOf(path.group());
            var record = StoredRecord.read(call, path, calls.services(), _ -> filter);
            handler.handle(new Subject(call, queue, path.group(), null, record), path);
        };
    }

    private RouteServlet.Handler ofWebhook(Handler handler) {
        return (call, path) ->
                calls.onOwner(
                        call,
                        path,
                        owned -> {
                            var _ = JsonBody.readOptional(owned.body(), NoFields.class);
                            String group = owned.id().group();
                            List<String> filter = filterOf(group);
                            Function<String, Optional<Target>> targets =
                                    owned.outlet().targets() instanceof Targets all
                                            ? orProblem(all.lookup())
                                            : _ -> Optional.empty();
                            var record =
                                    StoredRecord.read(
                                            call,
                                            path,
                                            calls.services(),
                                            key ->
                                                    Stream.concat(
                                                                    filter.stream(),
                                                                    Optional.ofNullable(key)
                                                                            .flatMap(targets)
                                                                            .stream()
                                                                            .flatMap(target ->
                                                                                    target
                                                                                            .filter()
                                                                                            .stream()))
                                                            .toList());
                            handler.handle(
                                    new Subject(
                                            call,
                                            calls.queue(call, owned.id()),
                                            group,
                                            owned,
                                            record),
                                    path);
                        });
    }

    private List<String> filterOf(String group) {
        Replays.requireLevel(services.metadata().image());
        return orProblem(QueueOptions.conditionsOf(services.metadata().image(), group));
    }

    private void describe(Subject of, RouteMatch path) throws IOException {
        StoredRecord record = of.record;
        QueuedRecord queued = orProblem(of.queue.inspect(record.item()).join());
        boolean isFinished = queued.state() == State.FINISHED;
        DeliveryHistory history = history(of);
        DeliveryHistory.Event last =
                history == null || history.events().isEmpty() ? null : history.events().getLast();
        boolean hasOutcome = last != null && last.isOutcome();
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("partition", record.partition());
        json.put("offset", record.offset());
        json.put("key", record.key());
        json.put(
                "state",
                isFinished && last != null && last.isOutcome()
                        ? last.type()
                        : queued.state().label());
        json.put("delivery_count", isFinished || of.targets() != null ? null : queued.deliveries());
        json.put(
                "next_attempt",
                queued.state() == State.DELAYED
                        ? Instant.ofEpochMilli(services.clock().nowMs() + queued.waitMs())
                                .toString()
                        : null);
        json.put(
                "reason", queued.reason() == null && last != null ? last.error() : queued.reason());
        json.put("matches_filter", !record.isExcluded());
        json.put(
                "history",
                history == null
                        ? null
                        : history.events().stream().map(RecordEndpoint::view).toList());
        json.put(
                "history_complete",
                history == null || (history.isComplete() && (hasOutcome || !isFinished)));
        if (isFinished && !hasOutcome && hasDeadLetters(of)) {
            addDeadLetter(of, json);
        }
        send(of.call, 200, json);
    }

    private @Nullable DeliveryHistory history(Subject of) {
        if (of.owned == null) {
            return null;
        }
        of.owned.outlet().log().flush();
        var id = new WebhookRecordId(of.record.partition(), of.record.offset());
        return DeliveryHistory.of(calls.services(), of.owned.id(), id, of.record.timestampMs())
                .fold(Function.identity(), _ -> new DeliveryHistory(List.of(), false));
    }

    private static Map<String, @Nullable Object> view(DeliveryHistory.Event event) {
        return Plan.target(
                "time",
                event.time(),
                "type",
                event.type(),
                "status",
                event.status(),
                "error",
                event.error());
    }

    private static boolean hasDeadLetters(Subject of) {
        return orProblem(of.queue.counts().join()).get(of.record.partition()).counts()
                        instanceof QueueCounts counts
                && counts.deadLettered() > 0;
    }

    /** A redrive that selects nothing lists the letters that wait. */
    private static void addDeadLetter(Subject of, Map<String, @Nullable Object> json) {
        CallResult<Redriven> listed = of.queue.redrive(LETTERS_MAX, _ -> false);
        List<DeadLetter> waiting = listed.fold(Redriven::waiting, _ -> List.of());
        Optional<DeadLetter> own =
                waiting.stream().filter(of::isRecordOf).reduce((_, later) -> later);
        own.ifPresent(letter -> {
            json.put("state", DEAD_LETTERED);
            json.put("delivery_count", letter.deliveryCount());
            json.put("reason", letter.message());
        });
        if (own.isEmpty()
                && !listed.fold(
                        all -> Objects.equals(all.remaining(), (long) waiting.size()),
                        _ -> false)) {
            json.put("history_complete", false);
        }
    }

    private void resend(Subject of, RouteMatch path) throws IOException {
        StoredRecord record = of.record;
        QueueAdministration.requireNotMirrored(services.metadata().image(), path.topic(), of.group);
        if (obstacle(of) instanceof String why) {
            throw new ProblemException(
                    Problem.badRequest("the record would not be delivered, because " + why));
        }
        boolean isResent = false;
        if (orProblem(of.queue.inspect(record.item()).join()).state() == State.FINISHED) {
            requireIdleKey(of);
            // A dead letter that stayed would deliver the record once more with the next redrive.
            isResent =
                    (hasDeadLetters(of)
                                    && of.queue
                                            .redrive(LETTERS_MAX, of::isRecordOf)
                                            .fold(done -> done.redriven() > 0, _ -> false))
                            || orProblem(
                                    of.queue.resend(record.partition(), record.offset()).join());
        }
        send(of.call, 200, Map.of("resent", isResent));
    }

    private static @Nullable String obstacle(Subject of) {
        if (of.targets() instanceof Targets targets) {
            Target target =
                    of.record.key() instanceof String key
                            ? orProblem(targets.find(key)).orElse(null)
                            : null;
            if (target == null || target.health().isDisabled()) {
                return target == null
                        ? "its key has no target: create one"
                        : "its target is disabled: resume it";
            }
        }
        return of.record.isExcluded() ? "it does not match the filter: change the filter" : null;
    }

    /** Resent records take room that all keys share, so one customer must not pile them up. */
    private static void requireIdleKey(Subject of) {
        StoredRecord record = of.record;
        var afterAll = Item.ofKey(record.partition(), Long.MAX_VALUE, record.keyHash());
        if (of.call.caller().scope() != null
                && orProblem(of.queue.inspect(afterAll).join()).state() != State.READY) {
            orProblem(
                    new Rejection(
                            ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                            "the target has records that it has not received yet: retry when it has, or replay from a time"));
        }
    }
}
