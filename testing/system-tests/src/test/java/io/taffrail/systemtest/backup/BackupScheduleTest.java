package io.taffrail.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.copy.backup.Backup;
import io.taffrail.copy.backup.BackupOptions;
import io.taffrail.copy.backup.Keep;
import io.taffrail.copy.backup.Manifest;
import io.taffrail.copy.backup.Repository;
import io.taffrail.copy.backup.Restore;
import io.taffrail.copy.backup.RestoreOptions;
import io.taffrail.copy.backup.Secrets;
import io.taffrail.copy.backup.Selection;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.SocketConnections;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Sleeper;
import io.taffrail.objectstore.DirectoryStore;
import io.taffrail.objectstore.ObjectStore;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a schedule meets over the years, and restores that run beside it. */
@Tag("system")
class BackupScheduleTest {

    @TempDir static Path data;
    private static Standalone node;
    private static Connections connections;
    private static KafkaProducer<String, String> producer;

    @TempDir Path target;

    @BeforeAll
    static void start() throws Exception {
        node =
                Standalone.start(
                        new UpOptions(
                                data.resolve("node"),
                                0,
                                0,
                                "127.0.0.1",
                                Map.of(
                                        "log.cleaner.backoff.ms",
                                        "100",
                                        "offsets.topic.num.partitions",
                                        "1",
                                        "transaction.state.log.num.partitions",
                                        "1")));
        connections = new SocketConnections(client());
        producer = new KafkaProducer<>(client(), new StringSerializer(), new StringSerializer());
    }

    @AfterAll
    static void stop() {
        producer.close();
        connections.close();
        node.close();
    }

    @Test
    void anHourlyBackupOfALargeTargetTouchesOnlyWhatChanged() {
        succeed("topic create hourly -p 1");
        var store = new Watched();
        for (int i = 0; i < 40; i++) {
            produce("hourly", null, "v" + i, null);
        }
        create(store, "hourly", 0);
        produce("hourly", null, "new", null);
        store.calls.clear();

        Manifest next = create(store, "hourly", 1);

        assertThat(store.calls)
                .filteredOn(call -> call.contains("data/"))
                .hasSizeBetween(1, 3)
                .noneMatch(call -> call.startsWith("list"));
        assertThat(next.uploadedBytes()).isBetween(1L, 100L);
        succeed("restore TARGET --topic hourly --as hourly-copy");
        assertThat(values("hourly-copy")).hasSize(41).isEqualTo(values("hourly"));
    }

    @Test
    void theFirstBackupOfADayReplacesMissingObjectsAndExpires() throws IOException {
        succeed("topic create daily -p 1");
        var store = new Watched();
        for (int i = 0; i < 10; i++) {
            produce("daily", null, "v" + i, null);
        }
        create(store, "daily", 0);
        create(store, "daily", 1);
        Files.delete(
                target.resolve(
                        store.calls.stream()
                                .filter(call -> call.startsWith("put data/"))
                                .findFirst()
                                .orElseThrow()
                                .substring(4)));

        Manifest next = create(store, "daily", 24);

        assertThat(succeed("backup list TARGET").lines().skip(1))
                .singleElement()
                .asString()
                .contains(next.id());
        assertThat(succeed("backup verify TARGET")).contains("intact");
    }

    @Test
    void aFullTargetMakesRoomAndKeepsItsNewestBackup() {
        var store = new Watched();
        List<String> ids = new ArrayList<>();
        for (int day = 0; day < 3; day++) {
            succeed("topic create day-" + day + " -p 1");
            produce("day-" + day, null, "x".repeat(100_000), null);
            store.quotaBytes = 250_000;
            // Nothing expires after these, as if --keep had been higher.
            ids.add(backup(store, "day-*", day).create(_ -> {}).id());
            succeed("topic delete day-" + day + " --yes");
        }

        assertThat(succeed("backup list TARGET"))
                .doesNotContain(ids.get(0))
                .contains(ids.get(1), ids.get(2));
        assertThat(succeed("backup verify TARGET")).contains("intact");
    }

    @Test
    void aTargetRecoversWhenTheTopicThatFilledItIsDeleted() {
        succeed("topic create room-large room-small -p 1");
        var store = new Watched();
        store.quotaBytes = 250_000;
        IntStream.range(0, 3).forEach(_ -> produce("room-large", null, "x".repeat(100_000), null));
        assertThatThrownBy(() -> create(store, "room-*", 0)).hasMessageContaining("No space left");
        succeed("topic delete room-large --yes");
        produce("room-small", null, "x".repeat(100_000), null);

        Manifest created = create(store, "room-*", 1);

        assertThat(succeed("backup list TARGET").lines().skip(1))
                .singleElement()
                .asString()
                .contains(created.id());
    }

    @Test
    void aLongTransactionInACompactedTopicIsAwaitedBeforeTheOtherEndsAreRead() throws Exception {
        succeed("topic create slow -p 1 -c cleanup.policy=compact");
        Properties settings = client();
        settings.put("transactional.id", "slow");
        Run run = Run.inRealTime(Limits.of(1, 60_000, 0));
        var options =
                new BackupOptions(
                        false, new Selection(List.of("slow"), List.of()), List.of(), null);
        var backup =
                new Backup(
                        connections,
                        new Repository(new Watched(), run),
                        Secrets.WITHOUT_KEY,
                        options,
                        run);
        try (var writer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            writer.initTransactions();
            writer.beginTransaction();
            writer.send(new ProducerRecord<>("slow", "source", "1")).get();

            var created =
                    CompletableFuture.supplyAsync(
                            () -> backup.create(_ -> {}), Thread::startVirtualThread);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> run.progress().status().obstacle().contains("open transaction"));
            assertThat(run.progress().status().phase()).isEqualTo("reading offsets");
            writer.commitTransaction();

            assertThat(created.get().warnings()).isEmpty();
        }
    }

    @Test
    void aTopicThatIsPurgedSoonerThanTransactionsEndIsCopiedInTheSecondRound() {
        succeed("topic create purged -p 1");
        succeed("topic create purged-offsets -p 1 -c cleanup.policy=compact");
        Properties settings = client();
        settings.put("transactional.id", "purged");
        var written = new AtomicLong();
        try (Admin admin = Admin.create(client());
                var writer =
                        new KafkaProducer<>(
                                settings, new StringSerializer(), new StringSerializer())) {
            Runnable begin =
                    () -> {
                        writer.beginTransaction();
                        writer.send(new ProducerRecord<>("purged-offsets", "source", "1"));
                        writer.flush();
                    };
            // A record lasts for two of the backup's pauses, and a transaction for six.
            Sleeper application =
                    _ -> {
                        long offset = written.getAndIncrement();
                        produce("purged", null, "v" + offset, null);
                        var purge = RecordsToDelete.beforeOffset(Math.max(0, offset - 1));
                        admin.deleteRecords(Map.of(new TopicPartition("purged", 0), purge))
                                .all()
                                .toCompletionStage()
                                .toCompletableFuture()
                                .join();
                        if (offset % 6 == 5) {
                            writer.commitTransaction();
                            begin.run();
                        }
                    };
            writer.initTransactions();
            begin.run();
            var run = new Run(Clock.system(), application, new Random(0), Limits.of(1, 60_000, 0));
            var topics = new Selection(List.of("purged", "purged-offsets"), List.of());
            var options = new BackupOptions(false, topics, null, null);

            new Backup(
                            connections,
                            new Repository(new Watched(), run),
                            Secrets.WITHOUT_KEY,
                            options,
                            run)
                    .create(_ -> {});

            writer.abortTransaction();
            assertThat(run.progress().notice())
                    .startsWith(
                            "Copying round 2 of at most 20, because records of topic purged were deleted");
        }
        succeed("restore TARGET --topic purged --as unpurged");
        List<String> restored = values("unpurged");
        assertThat(restored)
                .hasSizeGreaterThan(values("purged").size())
                .containsExactlyElementsOf(
                        LongStream.range(written.get() - restored.size(), written.get())
                                .mapToObj(offset -> "v" + offset)
                                .toList());
    }

    @Test
    void aTopicThatIsRecreatedMeanwhileIsNotReportedAsMissing() {
        succeed("topic create again -p 1");
        succeed("topic create again-offsets -p 1 -c cleanup.policy=compact");
        Properties settings = client();
        settings.put("transactional.id", "again");
        try (var writer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            writer.initTransactions();
            writer.beginTransaction();
            writer.send(new ProducerRecord<>("again-offsets", "source", "1"));
            writer.flush();
            var isRecreated = new AtomicBoolean();
            Sleeper operator =
                    _ -> {
                        if (!isRecreated.getAndSet(true)) {
                            succeed("topic delete again --yes");
                            succeed("topic create again -p 1");
                            writer.commitTransaction();
                        }
                    };
            var run = new Run(Clock.system(), operator, new Random(0), Limits.of(1, 60_000, 0));
            var topics = new Selection(List.of("again", "again-offsets"), List.of());

            Manifest backup =
                    new Backup(
                                    connections,
                                    new Repository(new Watched(), run),
                                    Secrets.WITHOUT_KEY,
                                    new BackupOptions(false, topics, null, null),
                                    run)
                            .create(_ -> {});

            assertThat(backup.topics()).extracting(Manifest.Topic::name).contains("again");
            assertThat(backup.warnings())
                    .containsExactly(
                            "Topic again was recreated during the backup, so its earlier records are not included.");
        }
    }

    @Test
    void anErasedValueLeavesTheNextBackup() {
        succeed(
                "topic create users -p 1 -c cleanup.policy=compact -c segment.ms=100 -c min.cleanable.dirty.ratio=0 -c min.compaction.lag.ms=10800000");
        long twoHoursAgo = Clock.system().nowMs() - 7_200_000;
        produce("users", "gone", "erased", twoHoursAgo);
        produce("users", "gone", null, twoHoursAgo);
        produce("users", "stays", "kept", null);
        succeed("backup create TARGET --topic users");
        assertThat(objectsWith("erased")).isNotEmpty();
        succeed("topic alter users -c min.compaction.lag.ms=3600000");
        await().atMost(Duration.ofMinutes(1)).until(() -> !values("users").contains("erased"));

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> {
                    succeed("backup create TARGET --topic users --keep 1");
                    assertThat(objectsWith("erased")).isEmpty();
                });
        assertThat(objectsWith("kept")).isNotEmpty();
        assertThat(succeed("backup create TARGET --topic users"))
                .contains("of which 0 B were uploaded");
    }

    @Test
    void aKeyThatIsDeletedDuringASlowCopyDoesNotComeBack() {
        succeed(
                "topic create slowly -p 1 -c cleanup.policy=compact -c segment.ms=100 -c min.cleanable.dirty.ratio=0 -c delete.retention.ms=1");
        produce("slowly", "gone", "erased", null);
        for (int i = 0; i < 6; i++) {
            produce("slowly", "large" + i, "x".repeat(900_000), null);
        }
        produce("slowly", "changing", "0", null);
        var isDeleted = new AtomicBoolean();
        var slow =
                new Connections() {
                    @Override
                    public List<NodeAddress> bootstrapServers() {
                        return connections.bootstrapServers();
                    }

                    @Override
                    public ApiMessage send(NodeAddress to, ApiMessage request, short version)
                            throws IOException {
                        ApiMessage response = connections.send(to, request, version);
                        boolean hasReadTheKey =
                                response instanceof FetchResponseData fetched
                                        && fetched.responses().stream()
                                                .flatMap(each -> each.partitions().stream())
                                                .anyMatch(each ->
                                                        each.records() != null
                                                                && each.records().sizeInBytes()
                                                                        > 2_000_000);
                        if (hasReadTheKey && !isDeleted.getAndSet(true)) {
                            produce("slowly", "gone", null, null);
                            await().atMost(Duration.ofMinutes(1))
                                    .until(() -> {
                                        produce("slowly", "changing", "later", null);
                                        List<String> left = values("slowly");
                                        return left.stream()
                                                .noneMatch(each ->
                                                        each == null || each.equals("erased"));
                                    });
                        }
                        return response;
                    }
                };
        Run run = Run.inRealTime(Limits.of(1, 60_000, 0));
        var options =
                new BackupOptions(false, new Selection(List.of("slowly"), List.of()), null, null);

        Manifest created =
                new Backup(
                                slow,
                                new Repository(new Watched(), run),
                                Secrets.WITHOUT_KEY,
                                options,
                                run)
                        .create(_ -> {});

        assertThat(isDeleted).isTrue();
        assertThat(created.warnings()).isEmpty();
        succeed("restore TARGET --topic slowly --as slowly-copy");
        assertThat(values("slowly-copy").contains("erased")).isFalse();
    }

    private List<String> objectsWith(String value) {
        Program search = Program.run("grep", "-rl", value, target.toString());
        assertThat(search.exitCode()).as(search.output()).isBetween(0, 1);
        return search.output().lines().toList();
    }

    @Test
    void withAListOfPositionTopicsACompactedTopicStillPrecedesTheOthers() {
        succeed("topic create state-output -p 1");
        succeed("topic create state-store -p 1 -c cleanup.policy=compact");
        List<String> asked = new ArrayList<>();
        var watched =
                new Connections() {
                    @Override
                    public List<NodeAddress> bootstrapServers() {
                        return connections.bootstrapServers();
                    }

                    @Override
                    public ApiMessage send(NodeAddress to, ApiMessage request, short version)
                            throws IOException {
                        if (request instanceof ListOffsetsRequestData offsets
                                && offsets.topics().getFirst().partitions().getFirst().timestamp()
                                        == -1) {
                            asked.add(
                                    offsets.topics().stream()
                                            .map(each -> each.name())
                                            .collect(Collectors.joining(",")));
                        }
                        return connections.send(to, request, version);
                    }
                };
        Run run = Run.inRealTime(Limits.of(1, 60_000, 0));
        var options =
                new BackupOptions(
                        false, new Selection(List.of("state-*"), List.of()), List.of(), null);

        new Backup(watched, new Repository(new Watched(), run), Secrets.WITHOUT_KEY, options, run)
                .create(_ -> {});

        assertThat(asked).containsSubsequence("state-store", "state-output");
    }

    @Test
    void topicsAreSelectedByPattern() {
        succeed("topic create shop.orders shop.scratch shopping -p 1");

        succeed("backup create TARGET --topic shop.* --exclude shop.scratch");

        assertThat(run("restore TARGET --topic shopping").output())
                .contains("Its topics are: shop.orders.");
        assertThat(run("backup create TARGET --topic shoe*").output())
                .contains("--topic shoe* selects no topic");
        assertThat(succeed("backup create TARGET --topic shopping --exclude scrach --format json"))
                .contains("--exclude scrach matches no topic");
    }

    @Test
    void aFailedExpiryLeavesACompleteBackup() throws IOException {
        succeed("topic create kept -p 1");
        Files.writeString(
                Files.createDirectory(target.resolve("backups"))
                        .resolve("20200101T000000Z-000000.complete.json.gz"),
                "corrupt");

        Program created = run("backup create TARGET --topic kept --keep 1");

        assertThat(created.exitCode()).isOne();
        assertThat(created.output()).contains("created backup");
    }

    @Test
    void aRepeatedRestoreContinuesWithItsBackupAndOptions() throws Exception {
        succeed("topic create orders other -p 1");
        produce("orders", null, "first", null);
        try (Admin admin = Admin.create(client())) {
            admin.alterConsumerGroupOffsets(
                            "billing",
                            Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1)))
                    .all()
                    .get();
            var store = new Watched();
            String id = create(store, "orders,other", -1).id();
            produce("orders", null, "second", null);
            succeed("backup create TARGET --topic orders,other");
            succeed("topic delete orders --yes");
            store.isUnreadable = true;
            Run run = Run.inRealTime(Limits.of(1, 1_000, 0));
            var restore = new Restore(connections, new Repository(store, run), run);
            var plan =
                    restore.plan(
                            id,
                            Secrets.WITHOUT_KEY,
                            new RestoreOptions("orders", null, Set.of(), 1, false, -1));
            assertThatThrownBy(() -> restore.apply(plan, _ -> {})).hasMessageContaining("missing");

            succeed("backup create TARGET --topic orders,other --keep 1");
            assertThat(run("restore TARGET --topic orders -r 2").output())
                    .contains("has the replication factor 1, not 2");
            assertThat(run("restore TARGET").output())
                    .contains("taffrail restore TARGET " + id + " --topic orders");
            assertThat(succeed("restore TARGET --topic orders")).contains("from backup " + id);

            assertThat(values("orders")).containsExactly("first");
            assertThat(
                            admin.listConsumerGroupOffsets("billing")
                                    .partitionsToOffsetAndMetadata()
                                    .get())
                    .isEmpty();
            admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(3))).all().get();
            assertThat(succeed("restore TARGET " + id + " --topic orders"))
                    .containsPattern("orders +3 +1");
        }
    }

    private static Manifest create(ObjectStore store, String topic, int hour) {
        Backup backup = backup(store, topic, hour);
        Manifest created = backup.create(_ -> {});
        backup.expire();
        return created;
    }

    /** Each batch is an object, and a target with more than five of them is large. */
    private static Backup backup(ObjectStore store, String topic, int hour) {
        var clock =
                new Clock() {
                    @Override
                    public long nowMs() {
                        return Instant.parse("2020-01-01T10:00:00Z")
                                .plus(Duration.ofHours(hour))
                                .toEpochMilli();
                    }

                    @Override
                    public long nanoTime() {
                        return Clock.system().nanoTime();
                    }
                };
        var run =
                new Run(
                        clock,
                        Sleeper.SYSTEM,
                        new Random(hour),
                        new Limits(1, 64, 4, 5, 2_000, 60_000, 30_000, 0));
        var options =
                new BackupOptions(
                        false,
                        new Selection(List.of(topic.split(",")), List.of()),
                        null,
                        Keep.newest(1));
        return new Backup(
                connections, new Repository(store, run), Secrets.WITHOUT_KEY, options, run);
    }

    private static Properties client() {
        var properties = new Properties();
        properties.put("bootstrap.servers", node.bootstrapServers());
        return properties;
    }

    private static void produce(String topic, String key, String value, Long timestamp) {
        producer.send(new ProducerRecord<>(topic, 0, timestamp, key, value));
        producer.flush();
    }

    private static List<String> values(String topic) {
        var partition = new TopicPartition(topic, 0);
        List<String> values = new ArrayList<>();
        try (var consumer =
                new KafkaConsumer<>(client(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(each -> values.add(each.value()));
            }
        }
        return values;
    }

    private Program run(String command) {
        boolean isOffline = command.matches("backup (list|verify).*");
        return TaffrailCommand.run(
                (command.replace("TARGET", target.toString())
                                + (isOffline ? "" : " -b " + node.bootstrapServers()))
                        .split(" "));
    }

    private String succeed(String command) {
        Program program = run(command);
        assertThat(program.exitCode()).as(program.output()).isZero();
        return program.output();
    }

    /** The target directory, with a record of the calls. */
    private final class Watched implements ObjectStore {
        private final ObjectStore files = new DirectoryStore(target);
        final List<String> calls = new ArrayList<>();
        long quotaBytes = Long.MAX_VALUE;
        boolean isUnreadable;

        @Override
        public void put(String key, byte[] bytes, int length) throws IOException {
            calls.add("put " + key);
            var used = new AtomicLong(length);
            files.list("", "", (_, size) -> used.addAndGet(size));
            if (used.get() > quotaBytes) {
                throw new IOException("No space left on device");
            }
            files.put(key, bytes, length);
        }

        @Override
        public byte[] get(String key) throws IOException {
            calls.add("get " + key);
            return isUnreadable && key.startsWith("data/") ? null : files.get(key);
        }

        @Override
        public void list(String prefix, String after, ObjLongConsumer<String> visitor)
                throws IOException {
            calls.add("list " + prefix);
            files.list(prefix, after, visitor);
        }

        @Override
        public void delete(String key) throws IOException {
            files.delete(key);
        }

        @Override
        public String url() {
            return files.url();
        }
    }
}
