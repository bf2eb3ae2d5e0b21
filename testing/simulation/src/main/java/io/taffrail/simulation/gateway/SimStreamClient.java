package io.taffrail.simulation.gateway;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.GroupOptions;
import io.taffrail.gateway.consume.GroupServices;
import io.taffrail.gateway.consume.GroupSubscription;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.stream.Credit;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.stream.OnReset;
import io.taffrail.gateway.stream.OnSlow;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.gateway.stream.SubscribeOptions;
import io.taffrail.gateway.stream.Subscription;
import io.taffrail.gateway.stream.SubscriptionRunner;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.gateway.MemberSimulation.Mode;
import io.taffrail.simulation.gateway.SimSocket.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A client of a socket or an event stream that is slow, stalls, disconnects and seeks. */
final class SimStreamClient {
    private static final long MS = SimDeployment.MS;

    private final MemberSimulation run;
    private final Random random;
    private final int thinkMs;
    private final int recordMs;
    private final SimSocket.Kind kind;
    private final long credit;
    private @Nullable ResumeToken cursor;

    SimStreamClient(MemberSimulation run, Random random) {
        this.run = run;
        this.random = random;
        this.thinkMs = 2 + random.nextInt(40);
        this.recordMs =
                run.isLong
                        ? Math.min(20_000, MemberSimulation.logUniform(random, 200, 40_000))
                        : MemberSimulation.logUniform(random, 1, 300) - 1;
        boolean acknowledges = run.mode == Mode.MANUAL || run.mode == Mode.TRANSACTIONAL;
        this.kind =
                random.nextBoolean()
                        ? SimSocket.Kind.WEBSOCKET
                        : acknowledges || random.nextInt(3) == 0
                                ? SimSocket.Kind.WEBSOCKET_WITHOUT_PONGS
                                : SimSocket.Kind.HTTP_STREAM;
        long drawnCredit =
                kind == SimSocket.Kind.HTTP_STREAM || random.nextBoolean()
                        ? Credit.UNLIMITED
                        : MemberSimulation.logUniform(random, 1, 1_000);
        this.credit = run.outlivesTopic ? 1 : drawnCredit;
        connectAfter(random.nextInt(1_500));
    }

    private void connectAfter(long delayMs) {
        SimGateway gateway = run.cluster.anyGateway();
        var calls = new SimMemberCalls(run.cluster, gateway);
        GroupServices services = run.services(gateway, calls);
        var bystander = new SimBystander(run.threads.of(gateway.process));
        if (run.purges) {
            bystander.follow(services.subscriptions(), options(run.from()));
        }
        later(
                delayMs,
                () -> {
                    if (run.areClientsAway()) {
                        bystander.disconnect();
                        connectAfter(500);
                    } else {
                        new Session(gateway, calls, services, bystander).connect();
                    }
                });
    }

    private SubscribeOptions options(StartPosition from) {
        return new SubscribeOptions(
                new ReadPermission(CallerAccess.unlimited(), List.of(MemberSimulation.TOPIC), null),
                List.of(),
                from,
                new Encoding(DataFormat.AUTO, DataFormat.LONG, Framing.LINE),
                null,
                OnSlow.BLOCK,
                OnReset.EARLIEST,
                1 + random.nextInt(8),
                SubscribeOptions.NO_LIMIT);
    }

    private void later(long ms, Runnable task) {
        run.cluster.scheduler.after(1 + ms * MS, task);
    }

    private final class Session {
        final SimGateway gateway;
        final GroupServices services;
        final SimBystander bystander;
        final SimSocket connection;
        final Map<TopicPartition, List<Long>> processed = new HashMap<>();
        @Nullable GroupSubscription member;
        Runnable stop = () -> {};
        Runnable grant = () -> {};
        long busyUntilNs;
        boolean isEnded;
        boolean isWaiting;

        Session(
                SimGateway gateway,
                SimMemberCalls calls,
                GroupServices services,
                SimBystander bystander) {
            this.gateway = gateway;
            this.services = services;
            this.bystander = bystander;
            this.connection = new SimSocket(run, gateway.process, calls, kind, random);
        }

        void connect() {
            boolean resumes = run.mode == Mode.RESUMING || run.mode == Mode.WITHOUT_GROUP;
            SubscribeOptions options =
                    options(
                            resumes && cursor != null
                                    ? StartPosition.parse("resume:" + cursor, 0)
                                    : run.from());
            run.threads
                    .of(gateway.process)
                    .start(() -> {
                        if (run.mode == Mode.WITHOUT_GROUP) {
                            services.subscriptions()
                                    .open(options, new Credit(credit, Credit.UNLIMITED))
                                    .accept(found -> stream(options, found), _ -> isEnded = true);
                        } else if (services.subscriptions()
                                        .partitions(options.permission(), List.of())
                                instanceof CallResult.Success<?>) {
                            join(options);
                        } else {
                            isEnded = true;
                        }
                    });
            read();
        }

        void stream(SubscribeOptions options, Subscription subscription) {
            ResumeToken start = subscription.resumeToken();
            connection.opened(start);
            SubscriptionRunner runner =
                    services.subscriptions().runner(options, subscription, connection);
            follow(runner, runner::stop, runner.start());
        }

        void join(SubscribeOptions options) {
            var group = new GroupOptions(MemberSimulation.GROUP, connection.ack());
            GroupSubscription joined =
                    services.open(
                            options,
                            services.resolveMember(
                                    options, group, new Credit(credit, Credit.UNLIMITED)),
                            connection,
                            connection);
            member = joined;
            follow(joined.runner(), joined::stop, joined.start());
        }

        void follow(SubscriptionRunner runner, Runnable end, CompletableFuture<Void> ended) {
            connection.onRoom(runner::onReceiverReady);
            stop = end;
            if (credit != Credit.UNLIMITED) {
                grant = () -> runner.submit(subscription -> subscription.credit().add(1, 0));
            }
            if (isEnded) {
                end.run();
            }
            tick();
            ended.whenComplete((_, failure) -> {
                isEnded = true;
                if (failure != null) {
                    run.cluster.scheduler.fail(Violation.unwrap(failure));
                }
            });
        }

        void tick() {
            services.subscriptions().fetches().tick();
            connection.tick();
            if (!isEnded) {
                gateway.process.after(500 * MS, this::tick);
            }
        }

        void read() {
            if (run.areClientsStalled()) {
                later(100, this::read);
                return;
            }
            if (isEnded
                    || !gateway.process.isAlive()
                    || run.areClientsAway()
                    || misbehaves(isWaiting ? 0.03 : thinkMs / 5_000.0)) {
                disconnect();
                return;
            }
            boolean isBusy = !run.haveFaultsEnded() && run.cluster.scheduler.nowNs() < busyUntilNs;
            Message message = isWaiting || isBusy ? null : connection.read();
            if (message != null) {
                cursor = message.position();
            }
            switch (message) {
                case null -> {}
                case Message.Assigned assigned ->
                        assigned.partitions()
                                .forEach(each -> run.started(each, assigned.position()));
                case Message.Received record -> process(record);
            }
            long pauseMs = message != null ? 0 : random.nextInt(thinkMs);
            later(misbehaves(thinkMs / 10_000.0) ? random.nextInt(8_000) : pauseMs, this::read);
        }

        boolean misbehaves(double probability) {
            return run.misbehaves(random, run.isLong ? probability / 50 : probability);
        }

        /** The gateway detects the disconnect late, and keeps writing until then. */
        void disconnect() {
            gateway.process.after(
                    random.nextInt(random.nextBoolean() ? 1_500 : 1) * MS,
                    () -> {
                        isEnded = true;
                        connection.close();
                        bystander.disconnect();
                        stop.run();
                    });
            connectAfter(random.nextInt(run.misbehaves(random, 0.4) ? 5_000 : 500));
        }

        void process(Message.Received record) {
            run.ledger.consumed(record.value());
            busyUntilNs = run.cluster.scheduler.nowNs() + recordMs * MS;
            gateway.process.run(grant);
            GroupSubscription joined = member;
            if (joined != null && run.mode == Mode.MANUAL) {
                acknowledge(joined, record);
            } else if (joined != null && run.mode == Mode.TRANSACTIONAL) {
                transact(joined, record);
            }
        }

        void acknowledge(GroupSubscription joined, Message.Received record) {
            List<Long> offsets =
                    processed.computeIfAbsent(record.partition(), _ -> new ArrayList<>());
            offsets.add(record.offset());
            long earlier = offsets.get(random.nextInt(offsets.size()));
            if (!run.misbehaves(random, 0.3)) {
                gateway.process.run(
                        () -> joined.acknowledge(Map.of(record.partition(), record.offset())));
            }
            if (run.misbehaves(random, 0.2)) {
                gateway.process.run(() -> joined.acknowledge(Map.of(record.partition(), earlier)));
            }
            if (run.seeks && run.misbehaves(random, 0.02)) {
                gateway.process.run(() -> joined.seek(Map.of(record.partition(), earlier)));
            }
            // Skipped acknowledgements are sent once the faults have ended.
            run.whenFaultsEnded(() ->
                    gateway.process.run(
                            () -> joined.acknowledge(Map.of(record.partition(), record.offset()))));
        }

        /**
         * Copies the record. After an error, the client reconnects to continue at the committed
         * offset.
         */
        void transact(GroupSubscription joined, Message.Received record) {
            Map<TopicPartition, Long> next = Map.of(record.partition(), record.offset() + 1);
            var write =
                    new AtomicWrite(
                            AtomicWrite.of(
                                            MemberSimulation.RESULTS,
                                            List.of(run.record(record.value(), 0)))
                                    .records(),
                            Map.of(MemberSimulation.GROUP, next));
            isWaiting = true;
            if (run.misbehaves(random, 0.1)) {
                // Long enough for the client to disconnect and the partition to get its next owner.
                long delayNs = (2_000 + random.nextInt(4_000)) * MS;
                if (random.nextBoolean()) {
                    gateway.delays.delayNextEnd(delayNs);
                } else {
                    gateway.delays.delayNextOffsets(delayNs);
                }
            }
            gateway.process.run(() ->
                    joined.transact(next, by -> gateway.transactions.write(write.fencedBy(by)))
                            .thenAccept(response ->
                                    response.accept(_ -> isWaiting = false, _ -> isEnded = true)));
        }
    }
}
