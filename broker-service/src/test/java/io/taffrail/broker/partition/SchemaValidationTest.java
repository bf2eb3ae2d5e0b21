package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.partition.PendingAppend.Precondition;
import io.taffrail.broker.schema.RegistryReader;
import io.taffrail.broker.schema.SchemaChecks;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.broker.storage.validation.RecordFault;
import io.taffrail.kernel.config.SchemaConfigs;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.RecordHeader;
import io.taffrail.protocol.records.TransactionMarker;
import io.taffrail.schema.RegistryEntry.SchemaRemoved;
import io.taffrail.schema.SchemaContent;
import io.taffrail.schema.SchemaIdPrefix;
import io.taffrail.schema.SchemaType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records of a topic with schema validation, and an in-memory registry. */
class SchemaValidationTest {

    private static final int KNOWN = 7;
    private static final int NEW = 8;
    private static final long WITHOUT_PRODUCER = -1;

    @TempDir Path root;

    private final HandLoop registryLoop = new HandLoop();
    private final MemorySchemaLog registry = new MemorySchemaLog();
    private final List<String> heard = new ArrayList<>();
    private CompletableFuture<Boolean> news = CompletableFuture.completedFuture(true);
    private @Nullable Rejected rejection;
    private LoneBroker broker;

    @BeforeEach
    void lead() throws IOException {
        registry.register("orders-value", KNOWN);
        var reader = new RegistryReader(registryLoop, registry, () -> news);
        broker = new LoneBroker(root, LoneBroker.TOPIC, new SchemaChecks(reader));
        broker.leadAlone();
        broker.set(SchemaConfigs.VALUE_VALIDATION, "true");
    }

    @Test
    void recordsWithARegisteredSchemaAndTombstonesAreAccepted() {
        send("a", value(KNOWN), null);
        broker.set(SchemaConfigs.KEY_VALIDATION, "true");
        registry.register("orders-key", NEW);
        sendKeyed("b", value(NEW), null);
        assertThat(heard).containsExactly("a at 0", "b at 2");
    }

    @Test
    void aRecordWithoutASchemaIsReportedByItsIndex() {
        send("a", value(KNOWN), text("plain"), null, new byte[] {0, 0, 0});
        assertThat(heard).containsExactly("a INVALID_RECORD");
        assertThat(rejection.records()).extracting(RecordFault::index).containsExactly(1, 3);
        assertThat(rejection.rejected().message())
                .startsWith(
                        "2 records are invalid, so the batch was rejected: record 1 has a value")
                .contains("that does not start with a zero magic byte and a schema id");
        assertThat(broker.partition().view().log().endOffset()).isZero();
    }

    @Test
    void aSchemaOfAnotherSubjectIsRejectedWithItsIdAndTheSubject() {
        registry.register("payments-value", NEW);
        send("a", value(NEW));
        assertThat(rejection.rejected().message())
                .isEqualTo(
                        "record 0 has schema id 8 in its value, which is not registered under subject orders-value:"
                                + " register the schema there first, or produce with a registered schema");
        assertThat(rejection.records()).extracting(RecordFault::index).containsExactly(0);
    }

    @Test
    void aRecordWaitsForASchemaThatWasJustRegistered() {
        news = new CompletableFuture<>();
        registry.register("orders-value", NEW);
        send("a", value(NEW));
        send("b", value(NEW + 1));
        assertThat(heard).isEmpty();

        news.complete(true);
        assertThat(heard).containsExactly("a at 0");
        registryLoop.fireTimers();
        assertThat(heard).containsExactly("a at 0", "b INVALID_RECORD");
    }

    @Test
    void laterBatchesOfItsProducerWaitBehindItAndOthersProceed() {
        news = new CompletableFuture<>();
        registry.register("orders-value", NEW);
        broker.beBusy();
        produce("a", 1, 0, value(NEW));
        produce("b", 1, 1, value(KNOWN));
        produce("other", 2, 0, value(KNOWN));
        broker.rest();
        produce("c", 1, 2, value(KNOWN));
        assertThat(heard).containsExactly("other at 0");

        news.complete(true);
        assertThat(heard).startsWith("other at 0", "a at 1");
        registryLoop.fireTimers();
        assertThat(heard).containsExactly("other at 0", "a at 1", "b at 2", "c at 3");
    }

    @Test
    void batchesStayInOrderWhileTheyWaitForASchemaAndForTheirTransaction() {
        news = new CompletableFuture<>();
        registry.register("orders-value", NEW);
        var transaction = new OpenTransaction(1, (short) 0, new CompletableFuture<>());
        broker.beBusy();
        produceIn(transaction, "a", 0, value(KNOWN));
        produceIn(transaction, "b", 1, value(NEW));
        broker.rest();
        produceIn(transaction, "c", 2, value(KNOWN));

        news.complete(true);
        transaction.confirm().complete(Optional.empty());
        registryLoop.fireTimers();

        assertThat(heard).containsExactly("a at 0", "b at 1", "c at 2");
    }

    @Test
    void theLossOfTheRegistrysLeaderDelaysRecordsWithANewSchema() {
        registry.hasLeader(false);
        registry.register("orders-value", NEW);
        send("a", value(NEW));
        produce("other", 2, 0, value(KNOWN));
        assertThat(heard).containsExactly("other at 0");

        registry.hasLeader(true);
        registryLoop.fireTimers(50);
        assertThat(heard).containsExactly("other at 0", "a at 1");
    }

    @Test
    void withoutTheRegistryUnknownSchemasAreRejectedWithARetriableError() {
        registry.hasLeader(false);
        send("a", value(NEW));
        registryLoop.fireTimers();
        assertThat(heard).containsExactly("a LEADER_NOT_AVAILABLE");

        registry.hasLeader(true);
        news = CompletableFuture.completedFuture(false);
        send("b", value(NEW));
        registryLoop.fireTimers();
        assertThat(heard).as("who leads now is not known").endsWith("b LEADER_NOT_AVAILABLE");
    }

    @Test
    void aLeaderChangeFailsTheWaitingAppends() {
        news = new CompletableFuture<>();
        send("a", value(NEW));
        broker.elect(LoneBroker.OTHER);
        news.complete(true);
        assertThat(heard).containsExactly("a NOT_LEADER_OR_FOLLOWER");
    }

    @Test
    void aDeletedSchemaCountsUntilItIsPermanentlyDeleted() {
        registry.register("orders-value", KNOWN, "\"string\"", true);
        registryLoop.fireTimers();
        send("a", value(KNOWN));

        registry.add(new SchemaRemoved("orders-value", KNOWN));
        registryLoop.fireTimers();
        send("b", value(KNOWN));
        assertThat(heard).containsExactly("a at 0", "b INVALID_RECORD");
    }

    @Test
    void aRecreatedRegistryTopicHasOtherSchemas() {
        registry.write(text("no"), text("entry"));
        registryLoop.fireTimers();
        send("a", value(KNOWN));

        registry.beginAgain();
        registryLoop.fireTimers();
        send("b", value(KNOWN));
        assertThat(heard).containsExactly("a at 0", "b INVALID_RECORD");
    }

    @Test
    void reenablingValidationWhileTheRegistryIsReadMissesNoSchema() {
        registry.register("orders-value", NEW);
        CompletableFuture<Void> reads = registry.holdReads();
        registryLoop.fireTimers();
        broker.set(SchemaConfigs.VALUE_VALIDATION, "false");
        broker.set(SchemaConfigs.VALUE_VALIDATION, "true");
        reads.complete(null);

        news = new CompletableFuture<>();
        send("a", value(KNOWN), value(NEW));
        assertThat(heard).as("nothing is asked").containsExactly("a at 0");
    }

    @Test
    void subjectsMayBeNamedAfterRecords() {
        registry.register("shop.Order", NEW);
        broker.set(
                SchemaConfigs.VALUE_STRATEGY,
                "io.confluent.kafka.serializers.subject.RecordNameStrategy");
        send("a", value(NEW));
        send("b", value(KNOWN));

        broker.set(SchemaConfigs.VALUE_STRATEGY, "TopicRecordNameStrategy");
        registry.register("orders-shop.Order", NEW + 1);
        registryLoop.fireTimers();
        send("c", value(NEW + 1));
        send("d", value(NEW));
        registryLoop.fireTimers();
        assertThat(heard)
                .containsExactly("a at 0", "b INVALID_RECORD", "c at 1", "d INVALID_RECORD");
    }

    @Test
    void aConditionIsEvaluatedAgainAfterTheWait() {
        news = new CompletableFuture<>();
        registry.register("orders-value", NEW);
        var batch = new BatchWriter(Compression.NONE, 1 << 20);
        batch.append(TestLog.NOW_MS, null, value(NEW), List.of());
        append("a", batch, log -> log.view().endOffset() == 0);
        produce("other", 2, 0, value(KNOWN));

        news.complete(true);
        assertThat(heard).containsExactly("other at 0");
        assertThat(broker.partition().view().log().endOffset()).isEqualTo(1);
    }

    @Test
    void aSchemaIdInAHeaderTakesPrecedenceOverThePrefix() {
        String schema = "{\"type\":\"record\",\"name\":\"shop.Order\"}";
        registry.register("other-value", NEW, "\"long\"", false);
        UUID guid = new SchemaContent(SchemaType.AVRO, schema, List.of(), null, null).guid();
        byte[] byGuid =
                ByteBuffer.allocate(17)
                        .put((byte) 1)
                        .putLong(guid.getMostSignificantBits())
                        .putLong(guid.getLeastSignificantBits())
                        .array();
        sendWithHeader("guid", text("bare"), byGuid);
        sendWithHeader("id", text("bare"), value(KNOWN));
        sendWithHeader("foreign", value(KNOWN), value(NEW));
        registryLoop.fireTimers();
        byGuid[1]++;
        sendWithHeader("unknown", text("bare"), byGuid);
        registryLoop.fireTimers();
        sendWithHeader("malformed", text("bare"), text("1"));
        assertThat(heard)
                .containsExactly(
                        "guid at 0",
                        "id at 1",
                        "foreign INVALID_RECORD",
                        "unknown INVALID_RECORD",
                        "malformed INVALID_RECORD");
    }

    private void sendWithHeader(String name, byte[] value, byte[] header) {
        var batch = new BatchWriter(Compression.GZIP, 1 << 20);
        batch.append(
                TestLog.NOW_MS,
                null,
                value,
                List.of(new RecordHeader("__value_schema_id", header)));
        append(name, batch, null);
    }

    @Test
    void aBatchDoesNotWaitForItsSchemaUntilTheNextTransaction() {
        var transaction =
                new OpenTransaction(
                        5, (short) 0, CompletableFuture.completedFuture(Optional.empty()));
        news = new CompletableFuture<>();
        produceIn(transaction, "aborted", 0, value(NEW));

        var marker =
                new AppendRequest(
                        new TransactionMarker(false, 0).batch(5, (short) 0, TestLog.NOW_MS),
                        AppendOrigin.MARKER);
        broker.partition()
                .append(
                        new PendingAppend(
                                marker,
                                Acks.ALL,
                                Long.MAX_VALUE,
                                () -> {},
                                result -> hear("marker", result)));
        registry.register("orders-value", NEW);
        news.complete(true);

        assertThat(heard).containsExactly("aborted LEADER_NOT_AVAILABLE", "marker at 0");
    }

    @Test
    void aTopicWithoutValidationAcceptsEverything() {
        broker.set(SchemaConfigs.VALUE_VALIDATION, "false");
        registry.hasLeader(false);
        send("a", text("plain"));
        assertThat(heard).containsExactly("a at 0");
    }

    private static byte[] value(int schemaId) {
        byte[] value = new byte[SchemaIdPrefix.SIZE_BYTES + 3];
        SchemaIdPrefix.put(value, schemaId);
        return value;
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Compressed, as most batches are. */
    private void send(String name, byte[]... values) {
        var batch = new BatchWriter(Compression.GZIP, 1 << 20);
        for (byte[] value : values) {
            batch.append(TestLog.NOW_MS, null, value, List.of());
        }
        append(name, batch, null);
    }

    private void sendKeyed(String name, byte[] key, byte[] value) {
        var batch = new BatchWriter(Compression.NONE, 1 << 20);
        batch.append(TestLog.NOW_MS, key, value, List.of());
        append(name, batch, null);
    }

    private void produce(String name, long producerId, int sequence, byte[] value) {
        var batch =
                new BatchWriter(Compression.NONE, 1 << 20)
                        .producer(producerId, (short) 0, sequence);
        batch.append(TestLog.NOW_MS, null, value, List.of());
        append(name, batch, null);
    }

    private record OpenTransaction(
            long producerId, short producerEpoch, CompletableFuture<Optional<Rejection>> confirm)
            implements ProducerTransaction {

        @Override
        public Rejection toClient(Rejection rejection) {
            return rejection;
        }
    }

    private void produceIn(OpenTransaction transaction, String name, int sequence, byte[] value) {
        var batch =
                new BatchWriter(Compression.NONE, 1 << 20)
                        .producer(transaction.producerId(), transaction.producerEpoch(), sequence)
                        .transactional();
        batch.append(TestLog.NOW_MS, null, value, List.of());
        broker.partition()
                .append(
                        new PendingAppend(
                                new AppendRequest(batch.build(), AppendOrigin.CLIENT),
                                Acks.ALL,
                                System.nanoTime() + 3_600_000_000_000L,
                                () -> {},
                                result -> hear(name, result),
                                null,
                                transaction));
    }

    private void append(String name, BatchWriter batch, @Nullable Precondition precondition) {
        broker.partition()
                .append(
                        new PendingAppend(
                                new AppendRequest(batch.build(), AppendOrigin.CLIENT),
                                Acks.ALL,
                                Long.MAX_VALUE,
                                () -> {},
                                result -> hear(name, result),
                                precondition));
    }

    private void hear(String name, AppendResult result) {
        switch (result) {
            case Appended appended -> heard.add(name + " at " + appended.firstOffset());
            case Rejected rejected -> {
                rejection = rejected;
                heard.add(name + " " + rejected.rejected().reason());
            }
        }
    }
}
