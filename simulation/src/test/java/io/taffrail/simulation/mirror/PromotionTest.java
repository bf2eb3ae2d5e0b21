package io.taffrail.simulation.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.copy.SchemaIdMargin;
import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.mirror.ForcedPromotion;
import io.taffrail.copy.mirror.Mirror;
import io.taffrail.copy.mirror.MirrorOptions;
import io.taffrail.copy.mirror.Promotion;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.wire.ExportMetadataRequest;
import io.taffrail.protocol.wire.ExportMetadataResponse;
import io.taffrail.protocol.wire.RestoredRecords;
import io.taffrail.simulation.backup.Site;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a promotion copies, rejects and leaves behind, in two simulated clusters without faults. */
class PromotionTest {

    private static final String SCHEMAS = StateTopics.SCHEMAS;
    private static final String SCRATCH = "scratch";
    private static final MirrorOptions ALL = only();

    private final Random random = new Random(1);
    private final Site source = new Site(random, 3);
    private final Site target = new Site(random, 1, source);
    private final TargetTraffic traffic = new TargetTraffic(target, _ -> 0);
    private final KeyedWrites keyed = new KeyedWrites(source);
    private final List<String> notes = new ArrayList<>();

    @Test
    void aPromotionOfOneTopicCopiesKeysOnlyAfterTheRecordsOfTheOthers() {
        afterTheFirstCopy(() -> {
            keyed.write();
            delete(source, SCRATCH);

            promotion(only(SCRATCH)).finishAndForce(0, 2, false);

            assertThat(traffic.copiedKeys()).containsExactly(1L, 2L);
            assertThat(end(target, KeyedWrites.TOPIC)).isEqualTo(2);
            assertThat(isMirrored(KeyedWrites.TOPIC)).isTrue();
        });
    }

    @Test
    void aDivergedPartitionHoldsBackTheKeys() {
        afterTheFirstCopy(() -> {
            String problem = "keys are not copied, because the copy of topic keyed has stopped";
            appendForeignBatch(KeyedWrites.TOPIC);
            keyed.write();

            whileMirroring(ALL, () -> awaitNote(problem));

            requireRejection(only(SCRATCH), problem);
            promotion(ALL).finishAndForce(0, 2, false);
            assertThat(traffic.copiedKeys()).containsExactly(1L);
        });
    }

    @Test
    void aLaterPromotionCopiesKeysUnlessAPromotedTopicHasBeenWritten() {
        afterTheFirstCopy(() -> {
            append(SCRATCH);
            promotion(only(SCRATCH)).promote(0, 2, false);
            keyed.write();
            promotion(only(KeyedWrites.TOPIC)).promote(0, 2, false);
            assertThat(traffic.copiedKeys()).containsExactly(1L, 2L);

            keyed.write();

            requireRejection(ALL, "topic keyed is promoted, and may lack records");
            assertThat(traffic.copiedKeys()).containsExactly(1L, 2L);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {SCRATCH, SCHEMAS})
    void aRunningMirrorDoesNotTakeAForeignBatchForItsOwn(String topic) {
        afterTheFirstCopy(() ->
                whileMirroring(
                        ALL,
                        () -> {
                            append(topic);
                            await(() -> end(target, topic) == 2);
                            source.sleeper.sleep(1_000);
                            appendForeignBatch(topic);
                            append(topic);

                            awaitNote(topic + "-0: The source has lost records before offset 3");
                            awaitNote(
                                    topic.equals(SCHEMAS)
                                            ? "--force --topics _schemas"
                                            : "Delete the topic");
                        }));
    }

    @Test
    void theReservationOfAnEarlierReleaseIsRejectedButThatOfTheSourceIsCopied() {
        afterTheFirstCopy(() -> {
            ByteBuffer reservation = new SchemaIdMargin().batchAt(1, source.clock.nowMs());

            assertThatThrownBy(() -> logs(target).restore(partition(target, SCHEMAS), reservation))
                    .hasMessageContaining("too old to promote topic _schemas");
            assertThat(end(target, SCHEMAS)).isOne();

            logs(source)
                    .append(
                            partition(source, SCHEMAS),
                            new SchemaIdMargin().batchAt(0, source.clock.nowMs()));
            whileMirroring(ALL, () -> await(() -> end(target, SCHEMAS) == 2));
        });
    }

    @Test
    void aForcedPromotionThatIsRejectedReservesNoSchemaIds() {
        afterTheFirstCopy(() -> {
            var rejection = new IncrementalAlterConfigsResponseData();
            rejection
                    .responses()
                    .add(
                            new AlterConfigsResourceResponse()
                                    .setResourceName(SCHEMAS)
                                    .setErrorCode(Errors.INVALID_CONFIG.code()));
            Connections rejecting =
                    intercept(
                            target.connect(),
                            request ->
                                    request instanceof IncrementalAlterConfigsRequestData
                                            ? rejection
                                            : null);

            assertThatThrownBy(() -> force(rejecting)).hasMessageContaining("were not promoted");
            assertThat(end(target, SCHEMAS)).isOne();

            force(target.connect());
            assertThat(end(target, SCHEMAS)).isEqualTo(2);
            assertThat(isMirrored(SCHEMAS)).isFalse();
        });
    }

    @Test
    void schemaIdsAreReservedAlthoughAMirrorTakesTheOffset() {
        afterTheFirstCopy(() -> {
            var isTaken = new AtomicBoolean();

            force(
                    intercept(
                            target.connect(),
                            request -> {
                                if (hasRestoredBatch(request) && !isTaken.getAndSet(true)) {
                                    appendForeignBatch(SCHEMAS);
                                }
                                return null;
                            }));

            assertThat(end(target, SCHEMAS)).isEqualTo(3);
        });
    }

    @Test
    void aTopicThatIsNotMirroredMustBeLeftOut() {
        afterTheFirstCopy(() -> {
            create("late");

            requireRejection(ALL, "These topics of the source are not mirrored: late.");

            assertThat(promotion(ALL).finishAndForce(0, 2, true)).hasSize(3);
            var without = new MirrorOptions(List.of(), List.of("late"), List.of(), false);
            assertThat(promotion(without).promote(0, 2, false)).hasSize(3);
        });
    }

    @Test
    void withoutASuperUserInTheSourceTheLossMustBeAccepted() {
        afterTheFirstCopy(() -> {
            var denial =
                    new ExportMetadataResponse(
                            Errors.CLUSTER_AUTHORIZATION_FAILED.code(),
                            null,
                            new byte[0],
                            List.of());
            Connections limited =
                    intercept(
                            Release.TAFFRAIL.of(source),
                            request -> request instanceof ExportMetadataRequest ? denial : null);

            for (boolean isDryRun : List.of(true, false)) {
                assertThatThrownBy(() -> promotion(limited, ALL).promote(0, 2, isDryRun))
                        .hasMessageContaining("Nothing was promoted")
                        .hasMessageContaining("--without-users");
            }
            assertThat(isMirrored(SCRATCH)).isTrue();

            var withoutUsers =
                    new MirrorOptions(List.of(), List.of(), List.of(), List.of(), false, false);
            assertThat(promotion(limited, withoutUsers).promote(0, 2, false)).hasSize(3);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPromotedTopicStaysDeletedUntilAMirrorStartsWithItsName(boolean isForced) {
        afterTheFirstCopy(() -> {
            String note = "Topic scratch is not copied, because it was promoted and then deleted";
            whileMirroring(
                    ALL,
                    () -> {
                        if (isForced) {
                            ForcedPromotion.promote(
                                    target.connect(), only(SCRATCH), newRun(), notes::add, false);
                        } else {
                            promotion(only(SCRATCH)).promote(0, 2, false);
                        }
                        delete(target, SCRATCH);
                        awaitNote(note);
                    });
            notes.clear();
            whileMirroring(ALL, () -> awaitNote(note));
            assertThat(target.image().topic(SCRATCH)).isNull();
            requireRejection(ALL, "These topics of the source are not mirrored: scratch");
            var without = new MirrorOptions(List.of(), List.of(SCRATCH), List.of(), false);
            assertThat(promotion(without).promote(0, 2, true)).hasSize(2);

            whileMirroring(only(SCRATCH), () -> await(() -> isMirrored(SCRATCH)));
        });
    }

    /** Runs the test in virtual time, once each topic has one copied record and no mirror runs. */
    private void afterTheFirstCopy(Runnable test) {
        try (source) {
            source.start(() -> {
                keyed.createTopics();
                create(SCRATCH);
                create(SCHEMAS);
                keyed.write();
                whileMirroring(ALL, () -> await(() -> !traffic.copiedKeys().isEmpty()));
                test.run();
            });
            source.join();
        }
    }

    private void whileMirroring(MirrorOptions options, Runnable action) {
        var mirror =
                new Mirror(
                        Release.TAFFRAIL.of(source),
                        watchedTarget(),
                        options,
                        2,
                        newRun(),
                        notes::add);
        var hasEnded = new AtomicBoolean();
        source.start(() -> {
            mirror.run();
            hasEnded.set(true);
        });
        action.run();
        mirror.stop();
        await(hasEnded::get);
    }

    private void requireRejection(MirrorOptions options, String problem) {
        for (boolean isDryRun : List.of(true, false)) {
            assertThatThrownBy(() -> promotion(options).promote(0, 2, isDryRun))
                    .hasMessageContaining("Nothing was promoted")
                    .hasMessageContaining(problem);
        }
        assertThat(isMirrored(SCHEMAS)).isTrue();
    }

    private Promotion promotion(MirrorOptions options) {
        return promotion(Release.TAFFRAIL.of(source), options);
    }

    private Promotion promotion(Connections from, MirrorOptions options) {
        return new Promotion(from, watchedTarget(), options, newRun(), notes::add);
    }

    private void force(Connections to) {
        ForcedPromotion.promote(to, ALL, newRun(), notes::add, false);
    }

    private Connections watchedTarget() {
        return traffic.watch(Release.TAFFRAIL.of(target));
    }

    private Run newRun() {
        return source.newRun(100_000);
    }

    private static MirrorOptions only(String... topics) {
        return new MirrorOptions(List.of(topics), List.of(), List.of(), false);
    }

    private boolean isMirrored(String topic) {
        return MirrorConfigs.isMirrored(target.image(), topic);
    }

    private void awaitNote(String text) {
        await(() -> notes.stream().anyMatch(note -> note.contains(text)));
    }

    private void await(BooleanSupplier condition) {
        long untilMs = source.clock.nowMs() + 30_000;
        while (!condition.getAsBoolean()) {
            assertThat(source.clock.nowMs()).as("notes: %s", notes).isLessThan(untilMs);
            source.sleeper.sleep(100);
        }
    }

    private void create(String topic) {
        new Administration(router(source)).createTopic(topic, 1, 3, Map.of(), false);
        append(topic);
    }

    private void delete(Site site, String topic) {
        site.world
                .controllers()
                .propose(new DeleteTopic(partition(site, topic).topicId()), _ -> {});
        await(() -> router(site).image().topic(topic) == null);
    }

    private void append(String topic) {
        logs(source).append(partition(source, topic), batch("original"));
    }

    private void appendForeignBatch(String topic) {
        ByteBuffer batch = batch("foreign");
        new BatchHeader().wrap(batch, 0).baseOffset(end(target, topic));
        logs(target).restore(partition(target, topic), batch);
    }

    private ByteBuffer batch(String text) {
        var batch = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        long nowMs = source.clock.nowMs();
        batch.append(
                nowMs, (text + nowMs).getBytes(StandardCharsets.UTF_8), new byte[1], List.of());
        return batch.build();
    }

    private long end(Site site, String topic) {
        return logs(site).highWatermark(partition(site, topic));
    }

    private static PartitionRef partition(Site site, String topic) {
        return PartitionRef.allOf(site.image().topic(topic)).getFirst();
    }

    private Logs logs(Site site) {
        return new Logs(router(site));
    }

    private Router router(Site site) {
        var router = new Router(site.connect(), newRun());
        router.metadata();
        return router;
    }

    private static boolean hasRestoredBatch(ApiMessage request) {
        return request instanceof ProduceRequestData produce
                && RestoredRecords.areIn(produce)
                && produce.topicData().iterator().next().partitionData().getFirst().records()
                        instanceof MemoryRecords records
                && records.sizeInBytes() > 0;
    }

    /**
     * @param responses null passes the request on
     */
    private static Connections intercept(Connections sockets, UnaryOperator<ApiMessage> responses) {
        return new Connections() {
            @Override
            public List<NodeAddress> bootstrapServers() {
                return sockets.bootstrapServers();
            }

            @Override
            public ApiMessage send(NodeAddress node, ApiMessage request, short version)
                    throws IOException {
                ApiMessage response = responses.apply(request);
                return response == null ? sockets.send(node, request, version) : response;
            }
        };
    }
}
