package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GroupCalls.Committed;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.GroupSubscription;
import io.taffrail.gateway.consume.ReaderStart;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.json.JsonFault;
import io.taffrail.gateway.json.JsonObject;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.gateway.stream.SubscribeOptions;
import io.taffrail.gateway.stream.Subscription;
import io.taffrail.gateway.stream.SubscriptionRunner;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.text.Utf8;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A session in which the client subscribes and produces with command frames. On {@code
 * /topics/{t}/ws}, it starts with one subscription, which has no id and takes its options from the
 * query.
 */
final class OperationsSession implements Session {

    static final String AS_STORED =
            "bin.v1 sends whole batches as stored, so it cannot filter them, start from a table or"
                    + " convert them to events: omit that option, or offer json.v1.taffrail.io";

    private final Socket socket;
    private final SocketServices services;
    private final CallerAccess caller;
    private final SocketCaller owner;
    private final boolean isBinary;
    private final @Nullable Command first;
    private final ConcurrentHashMap<String, SocketSubscription> running = new ConcurrentHashMap<>();
    private final LagStreams lags;
    private final QueueStreams queues;

    private final SocketProducer producer;
    private final NoticeQueue notices;
    private final SubscriptionNumbers numbers = new SubscriptionNumbers();

    private @Nullable CallResult<ReaderStart> firstStart;

    /**
     * Counts the command in progress, and the acknowledgements that await a response. Guarded by
     * this.
     */
    private int pendingCommands;

    /**
     * @param caller the owner of the socket
     * @param first the initial subscription, or null
     */
    OperationsSession(
            Socket socket,
            SocketServices services,
            CallerAccess caller,
            Subprotocol subprotocol,
            @Nullable Command first) {
        this.isBinary = subprotocol == Subprotocol.BIN_V1;
        this.socket = socket;
        this.notices = new NoticeQueue(socket);
        this.services = services;
        this.caller = caller;
        this.owner = new SocketCaller(caller, services);
        this.first = first;
        this.lags = new LagStreams(socket, services.lags(), caller);
        this.queues = new QueueStreams(socket, notices, services.queues(), caller);
        this.producer = new SocketProducer(socket, services, caller, running.values());
    }

    /** Sets the start position of the first subscription. */
    OperationsSession startingAt(CallResult<ReaderStart> start) {
        firstStart = start;
        return this;
    }

    /** A subscription whose permission is revoked ends independently of the socket. */
    @Override
    public @Nullable Rejection closeCause() {
        return owner.closeCause();
    }

    @Override
    public void opened() {
        if (first != null) {
            execute(first);
            firstStart = null;
        }
    }

    @Override
    public void text(byte[] bytes, int begin, int to) {
        int from = Utf8.afterByteOrderMark(bytes, begin, to);
        if (!JsonObject.isObject(bytes, from, to)) {
            // A client of another protocol would not understand an error frame either.
            JsonFault fault = JsonFault.of(bytes, from, to);
            socket.close(
                    CloseCode.MALFORMED,
                    fault == null
                            ? "a text frame must be one JSON object with a type field"
                            : "not a JSON object at " + fault);
            return;
        }
        countPending(1);
        try {
            execute(CommandParser.parse(bytes, from, to, caller, services.clock().nowMs()));
        } catch (CommandParser.Malformed e) {
            send(ServerFrames.error(e.id(), Problem.badRequest(String.valueOf(e.getMessage()))));
        } finally {
            countPending(-1);
        }
    }

    private synchronized void countPending(int change) {
        pendingCommands += change;
        notifyAll();
    }

    private synchronized void awaitCommands() throws InterruptedException {
        while (pendingCommands > 0) {
            wait();
        }
    }

    private void execute(Command command) {
        if (queues.handle(command)) {
            return;
        }
        switch (command) {
            case Command.Subscribe subscribe -> subscribe(subscribe, command != first || isBinary);
            case Command.Work work -> {
                if (canOpen(work.id())) {
                    queues.start(work, command == first, isBinary);
                }
            }
            case Command.Settle settle -> send(QueueStreams.unknown(settle.id()));
            case Command.Grant grant ->
                    update(
                            grant.id(),
                            subscription ->
                                    subscription.credit().add(grant.records(), grant.bytes()));
            case Command.Ack ack -> acknowledge(ack);
            case Command.Pause pause -> update(pause.id(), Subscription::pause);
            case Command.Resume resume -> update(resume.id(), Subscription::resume);
            case Command.Seek seek -> seek(seek);
            case Command.Unsubscribe unsubscribe -> unsubscribe(unsubscribe.id());
            case Command.Produce produce -> producer.produce(produce);
            case Command.Transact transact -> producer.transact(transact);
            case Command.InvalidWrite invalid -> producer.reject(invalid);
            case Command.WatchLag watch -> {
                if (canOpen(watch.id())) {
                    lags.start(watch.id(), watch.group());
                }
            }
            case Command.Authenticate authenticate -> send(owner.authenticate(authenticate));
            case Command.Ping ping -> send(ServerFrames.done("pong", ping.id()));
        }
    }

    private void subscribe(Command.Subscribe command, boolean sendsResponse) {
        if (!canOpen(command.id())) {
            return;
        }
        if (isBinary && !command.options().isAsStored()) {
            send(ServerFrames.error(command.id(), Problem.badRequest(AS_STORED)));
            return;
        }
        Rejection rejection = command.options().permission().rejection();
        if (rejection != null) {
            reject(command, rejection);
            return;
        }
        CallResult<ReaderStart> start =
                firstStart == null ? command.resolve(services.groups()) : firstStart;
        start.accept(
                resolved -> start(command, resolved, sendsResponse), why -> reject(command, why));
    }

    private void start(Command.Subscribe command, ReaderStart start, boolean sendsResponse) {
        SubscribeOptions options = isBinary ? command.options().asBatches() : command.options();
        int number = isBinary ? numbers.next(this::isUsed) : -1;
        SocketSink sink = sink(command, number, options);
        socket.beginSubscription(command.group() != null);
        switch (start) {
            case ReaderStart.Alone(Subscription subscription) -> {
                if (sendsResponse) {
                    send(
                            ServerFrames.subscribed(
                                    command.id(), number, subscription, ends(options)));
                }
                SubscriptionRunner runner =
                        services.subscriptions().runner(options, subscription, sink);
                start(command.id(), new SocketSubscription(runner, options, number, sink, null));
            }
            case ReaderStart.Member joining -> {
                GroupSubscription member =
                        services.groups().open(options, joining, sink, notices(command.id(), sink));
                producer.transactions().joined(member.group());
                if (sendsResponse) {
                    send(
                            ServerFrames.joining(
                                    command.id(), number, member.group(), member.memberId()));
                }
                start(
                        command.id(),
                        new SocketSubscription(member.runner(), options, number, sink, member));
            }
        }
    }

    private void reject(Command.Subscribe command, Rejection why) {
        try {
            sink(command, 0, command.options()).rejected(why);
        } catch (IOException e) {
            socket.disconnect();
        }
    }

    /** Subscriptions and watches share one id namespace and one limit. */
    private boolean canOpen(String id) {
        if (running.containsKey(id) || lags.has(id) || queues.has(id)) {
            socket.close(CloseCode.DUPLICATE_ID, "subscription id is in use: " + id);
            return false;
        }
        int open = running.size() + lags.size() + queues.size();
        if (open >= services.limits().subscriptionsMax()) {
            send(
                    ServerFrames.error(
                            id,
                            Problem.badRequest(
                                    "the socket has reached its limit of "
                                            + open
                                            + " subscriptions: unsubscribe from one first")));
            return false;
        }
        return true;
    }

    /** The current end offsets, so that the client knows its backlog. */
    private Map<TopicPartition, Long> ends(SubscribeOptions options) {
        var ends =
                services.subscriptions()
                        .positions(
                                options.permission(),
                                options.partitions(),
                                new StartPosition.Latest(),
                                options.isolation());
        return switch (ends) {
            case CallResult.Success<Map<TopicPartition, Long>> given -> given.value();
            case CallResult.Failure<Map<TopicPartition, Long>> _ -> Map.of();
        };
    }

    private GroupSubscription.AssignmentListener notices(String id, SocketSink sink) {
        return new GroupSubscription.AssignmentListener() {
            @Override
            public void assigned(Set<TopicPartition> partitions, ResumeToken position) {
                report("assigned", partitions);
            }

            @Override
            public void revoked(Set<TopicPartition> partitions) {
                // Its pong starts the grace period.
                socket.ping();
                report("revoked", partitions);
            }

            private void report(String type, Set<TopicPartition> partitions) {
                try {
                    sink.send(ServerFrames.partitions(type, id, partitions));
                } catch (IOException e) {
                    socket.disconnect();
                }
            }
        };
    }

    private SocketSink sink(Command.Subscribe command, int number, SubscribeOptions options) {
        return new SocketSink(
                socket,
                command.id(),
                command == first,
                number,
                options.encoding().framing(),
                options.onSlow(),
                command.group() == null ? null : command.group().ack(),
                services.dropped());
    }

    private void acknowledge(Command.Ack ack) {
        SocketSubscription subscription = running.get(ack.id());
        if (subscription == null || subscription.group() == null) {
            send(
                    subscription == null
                            ? unknown(ack.id())
                            : ServerFrames.error(
                                    ack.id(),
                                    Problem.badRequest(
                                            "only group members can acknowledge: subscribe with a group")));
            return;
        }
        GroupSubscription member = subscription.group();
        countPending(1);
        producer.transactions()
                .acknowledge(
                        ack.lastOffsets().keySet(), () -> member.acknowledge(ack.lastOffsets()))
                .thenAccept(response -> {
                    switch (response) {
                        case CallResult.Success<Committed> _ ->
                                notices.send(ServerFrames.acked(ack.id(), ack.lastOffsets()));
                        case CallResult.Failure<Committed> rejected ->
                                notices.send(ServerFrames.error(ack.id(), rejected.rejected()));
                    }
                })
                .whenComplete((_, _) -> countPending(-1));
    }

    private boolean isUsed(int number) {
        return running.values().stream().anyMatch(entry -> entry.number() == number);
    }

    private void start(String id, SocketSubscription entry) {
        running.put(id, entry);
        GroupSubscription group = entry.group();
        (group == null ? entry.runner().start() : group.start())
                .whenComplete((_, failure) -> ended(id, entry, failure != null));
        if (socket.isClosed()) {
            entry.stop();
        }
    }

    private void ended(String id, SocketSubscription entry, boolean isGone) {
        if (isGone) {
            socket.disconnect();
        }
        // Remove only this subscription: after an unsubscribe, the id may have been reused.
        running.remove(id, entry);
        socket.cancelReads(entry.sink());
        if (first != null
                && entry.runner().isComplete()
                && running.size() + lags.size() + queues.size() == 0) {
            Thread.ofVirtual().name("close").start(this::closeAtLimit);
        }
    }

    /** The response to the last acknowledgement or transaction precedes the close frame. */
    private void closeAtLimit() {
        try {
            socket.stopMessages();
            awaitResponses();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        socket.close(CloseCode.NORMAL, "the subscription has reached its limit");
    }

    @Override
    public void awaitResponses() throws InterruptedException {
        awaitCommands();
        notices.awaitSent();
        producer.awaitResponses();
    }

    @Override
    public void onWritable() {
        for (SocketSubscription subscription : running.values()) {
            subscription.sink().warnIfWithoutPongs();
            subscription.runner().onReceiverReady();
        }
        queues.wakeAll();
    }

    private void seek(Command.Seek command) {
        SocketSubscription subscription = running.get(command.id());
        if (subscription == null) {
            send(unknown(command.id()));
            return;
        }
        subscription
                .seek(command.from(), services.subscriptions())
                .accept(_ -> {}, why -> send(ServerFrames.error(command.id(), why)));
    }

    private void update(String id, Consumer<Subscription> change) {
        SocketSubscription subscription = running.get(id);
        if (subscription == null) {
            send(unknown(id));
        } else {
            subscription.runner().submit(change);
        }
    }

    private void unsubscribe(String id) {
        if (lags.stop(id)) {
            send(ServerFrames.done("unsubscribed", id));
            return;
        }
        SocketSubscription subscription = running.remove(id);
        if (subscription == null) {
            send(unknown(id));
        } else {
            subscription.stop();
            subscription.sink().mute();
            send(ServerFrames.done("unsubscribed", id));
        }
    }

    @Override
    public void closed() {
        lags.stopAll();
        queues.stopAll();
        running.values().forEach(SocketSubscription::stop);
        producer.stop();
    }

    private static JsonBytes unknown(String id) {
        return ServerFrames.error(
                id, Problem.notFound("subscription \"" + id + "\" does not exist"));
    }

    private void send(JsonBytes frame) {
        try {
            socket.send(frame);
        } catch (IOException e) {
            socket.disconnect();
        }
    }
}
