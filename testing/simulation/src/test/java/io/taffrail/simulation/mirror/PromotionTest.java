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
import io.taffrail.copy.mirror.Overview;
import io.taffrail.copy.mirror.Promotion;
import io.taffrail.copy.mirror.TopicStatus;
import io.taffrail.copy.mirror.Verification;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.wire.ExportMetadataRequest;
import io.taffrail.protocol.wire.ExportMetadataResponse;
import io.taffrail.protocol.wire.ImportMetadataRequest;
import io.taffrail.protocol.wire.RestoredRecords;
import io.taffrail.simulation.backup.Site;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a promotion copies, rejects and leaves behind, in two simulated clusters without faults. */
@Tag("slow")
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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eitherAdviceForADivergedTopicPromotesTheRestWithTheirKeys(boolean isLeftOut) {
        afterTheFirstCopy(() -> {
            appendForeignBatch(SCRATCH);
            append(SCRATCH);
            keyed.write();
            assertThatThrownBy(() -> promotion(ALL).promote(0, 2, false))
                    .hasMessageContainingAll("--exclude scratch", "--force --topics scratch");

            if (!isLeftOut) {
                promotion(only(SCRATCH)).finishAndForce(0, 2, false);
                keyed.write();
                whileMirroring(ALL, () -> await(() -> traffic.copiedKeys().contains(3L)));
                requireRejection(ALL, "it was promoted after its copy had stopped");
            }
            keyed.write();

            assertThat(promotion(without(SCRATCH)).promote(0, 2, false)).hasSize(2);
            keyed.requireAllIn(traffic.copiedKeys());
            assertThat(keysApplyTo(KeyedWrites.TOPIC)).isTrue();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keysDoNotApplyToATopicThatIsPromotedAfterADivergence(boolean hasSource) {
        afterTheFirstCopy(() -> {
            appendForeignBatch(KeyedWrites.TOPIC);
            keyed.write();
            keyed.write();
            whileMirroring(ALL, () -> await(() -> traffic.copiedKeys().contains(3L)));

            if (hasSource) {
                promotion(ALL).finishAndForce(0, 2, false);
            } else {
                force(target.connect());
            }

            assertThat(keysApplyTo(KeyedWrites.TOPIC)).isFalse();
            assertThat(keysApplyTo(SCRATCH)).isTrue();
            awaitNote("The source's idempotency keys do not apply to these topics");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keysApplyToATopicThatIsCopiedAgainOnlyOnceItIsComplete(boolean isComplete) {
        afterTheFirstCopy(() -> {
            delete(target, KeyedWrites.TOPIC);
            Connections withoutRecords =
                    intercept(
                            Release.TAFFRAIL.of(source),
                            request ->
                                    request instanceof FetchRequestData
                                            ? new FetchResponseData()
                                                    .setErrorCode(Errors.REQUEST_TIMED_OUT.code())
                                            : null);
            whileMirroring(withoutRecords, ALL, () -> await(() -> isMirrored(KeyedWrites.TOPIC)));
            assertThat(end(target, KeyedWrites.TOPIC)).isZero();

            if (isComplete) {
                promotion(ALL).promote(0, 2, false);
            } else {
                force(target.connect());
            }

            assertThat(keysApplyTo(KeyedWrites.TOPIC)).isEqualTo(isComplete);
            assertThat(keysApplyTo(SCRATCH)).isTrue();
        });
    }

    @Test
    void aLaggingMirrorDoesNotChangeWhereAPromotedCopyEnded() {
        afterTheFirstCopy(() -> {
            append(SCRATCH);
            promotion(only(SCRATCH)).promote(0, 2, false);
            long nowMs = source.clock.nowMs();
            var late = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
            late.append(
                    nowMs,
                    MirrorStatus.key(partition(target, SCRATCH).topicId()),
                    new MirrorStatus(
                                    nowMs, List.of(new MirrorStatus.Partition(2, 1, 0, 0, 0, null)))
                            .encode(),
                    List.of());
            logs(target).append(partition(target, MirrorStatus.TOPIC), late.build());
            keyed.write();

            assertThat(promotion(ALL).promote(0, 2, false)).hasSize(2);

            assertThat(traffic.copiedKeys()).containsExactly(1L, 2L);
            assertThat(TopicStatus.read(target.connect(), only(SCRATCH), newRun()))
                    .flatExtracting(TopicStatus::partitions)
                    .extracting(TopicStatus.Partition::copiedEndOffset)
                    .containsExactly(2L);
        });
    }

    @Test
    void aRepeatedPromotionThatFailsNamesTheTopicsThatArePromoted() {
        afterTheFirstCopy(() -> {
            promotion(ALL).promote(0, 2, false);
            create("late");

            assertThatThrownBy(() -> promotion(ALL).promote(0, 2, false))
                    .hasMessageStartingWith(
                            "An earlier command promoted _schemas, keyed, scratch. Nothing more was promoted, because")
                    .hasMessageContaining("not mirrored: late.");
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
    void aReservationOfTheSourceIsCopied() {
        afterTheFirstCopy(() -> {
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
    void aDryRunChecksEverythingWhileTheSourceIsWritten() {
        afterTheFirstCopy(() -> {
            var isWriting = new AtomicBoolean(true);
            source.start(() -> {
                while (isWriting.get()) {
                    append(SCRATCH);
                    source.sleeper.sleep(100);
                }
            });
            assertThat(promotion(ALL).promote(1_000, 2, true)).hasSize(3);
            awaitNote("The source is still in use. These topics are being written: scratch.");
            assertThat(end(target, SCRATCH)).isOne();
            assertThatThrownBy(() -> promotion(ALL).finishAndForce(1_000, 2, false))
                    .hasMessageContaining("still in use");

            create("late");
            delete(source, KeyedWrites.TOPIC);
            assertThatThrownBy(() -> promotion(ALL).promote(1_000, 2, true))
                    .hasMessageContainingAll(
                            "not mirrored: late.", "keyed: The source has deleted the topic");
            isWriting.set(false);
        });
    }

    @ParameterizedTest
    @EnumSource(Release.class)
    void aMigrationTopicByTopicIsHealthyUntilARecordIsLeftBehind(Release release) {
        afterTheFirstCopy(
                release,
                () ->
                        whileMirroring(
                                release.of(source),
                                ALL,
                                () -> {
                                    for (String topic :
                                            List.of(SCRATCH, KeyedWrites.TOPIC, SCHEMAS)) {
                                        promotion(release.of(source), only(topic))
                                                .promote(0, 2, false);
                                        logs(target)
                                                .append(partition(target, SCRATCH), batch("moved"));
                                        source.sleeper.sleep(6_000);
                                        assertThat(
                                                        Overview.read(
                                                                        target.connect(),
                                                                        ALL,
                                                                        newRun())
                                                                .needsAttention())
                                                .isFalse();
                                    }
                                    append(SCRATCH);
                                    await(() ->
                                            Overview.read(target.connect(), ALL, newRun())
                                                    .needsAttention());
                                    assertThat(recordProblems())
                                            .singleElement()
                                            .asString()
                                            .contains(
                                                    "scratch-0 has changed in the source since the copy ended at offset 1");
                                    assertThat(
                                                    new Verification(
                                                                    release.of(source),
                                                                    watchedTarget(),
                                                                    ALL,
                                                                    newRun(),
                                                                    notes::add)
                                                            .verify())
                                            .flatExtracting(Verification.Result::problems)
                                            .containsAll(recordProblems());
                                }));
    }

    @Test
    void aForgottenDrillStopsASwitch() {
        afterTheFirstCopy(() -> {
            ForcedPromotion.promote(target.connect(), only(SCRATCH), newRun(), notes::add, false);

            requireRejection(ALL, "Topic scratch is not copied: it was promoted for a drill");
        });
    }

    @Test
    void aRepeatedPromotionPausesTheWebhooksOfTheSource() {
        afterTheFirstCopy(() -> {
            var group = ConfigResource.group("webhook:scratch:partner");
            new OperatedCluster(source).toggleWebhook(SCRATCH);
            Connections failing =
                    intercept(
                            Release.TAFFRAIL.of(source),
                            request -> {
                                if (request instanceof ImportMetadataRequest) {
                                    throw new CopyException("interrupted");
                                }
                                return null;
                            });
            promotion(failing, ALL).promote(0, 2, false);
            awaitNote("the source may still deliver");

            assertThat(promotion(ALL).promote(0, 2, false)).isEmpty();

            assertThat(source.image().configs(group)).containsEntry(ShareConfigs.PAUSED, "true");
            assertThat(target.image().configs(group)).doesNotContainKey(ShareConfigs.PAUSED);
        });
    }

    @Test
    void aQueueThatHasNotStartedKeepsItsSettings() {
        afterTheFirstCopy(() -> {
            var group = ConfigResource.group("workers");
            new Administration(router(source))
                    .importMetadata(
                            List.of(
                                    new ConfigChanged(
                                            group, ShareConfigs.OFFSET_RESET, "earliest")));

            promotion(ALL).promote(0, 2, false);

            assertThat(target.image().configs(group))
                    .containsEntry(ShareConfigs.OFFSET_RESET, "earliest");
        });
    }

    @Test
    void aTopicThatIsNotMirroredMustBeLeftOut() {
        afterTheFirstCopy(() -> {
            create("late");

            requireRejection(ALL, "These topics of the source are not mirrored: late.");

            assertThat(promotion(ALL).finishAndForce(0, 2, true)).hasSize(3);
            assertThat(promotion(without("late")).promote(0, 2, false)).hasSize(3);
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
            String note = "Topic scratch is not copied: it was promoted and then deleted";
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
            assertThat(recordProblems()).singleElement().asString().startsWith(note);
            whileMirroring(without(SCRATCH), () -> await(() -> recordProblems().isEmpty()));
            requireRejection(ALL, note);
            assertThat(promotion(without(SCRATCH)).promote(0, 2, true)).hasSize(2);

            whileMirroring(only(SCRATCH), () -> await(() -> isMirrored(SCRATCH)));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theTargetsOwnSettingsOfAnUnstartedQueueStayAndAreReported(boolean hasMoved) {
        afterTheFirstCopy(() -> {
            startQueueAt(source, "latest");
            if (hasMoved) {
                promotion(only(SCRATCH)).promote(0, 2, false);
            }
            startQueueAt(target, "earliest");

            whileMirroring(ALL, () -> awaitNote("Queue workers has other settings"));

            assertThat(target.image().configs(ConfigResource.group("workers")))
                    .containsEntry(ShareConfigs.OFFSET_RESET, "earliest");
        });
    }

    @Test
    void aDrillIsReportedAfterItsOriginalIsDeleted() {
        afterTheFirstCopy(() -> {
            ForcedPromotion.promote(target.connect(), only(SCRATCH), newRun(), notes::add, false);
            delete(source, SCRATCH);

            requireRejection(ALL, "promoted for a drill");
        });
    }

    @Test
    void aRejectedRepetitionLeavesTheSourcesEndpointsRunning() {
        afterTheFirstCopy(() -> {
            new OperatedCluster(source).toggleEndpoint(SCRATCH);
            force(target.connect());
            append(SCRATCH);

            assertThatThrownBy(() -> promotion(ALL).promote(0, 2, false))
                    .hasMessageContaining("has changed in the source");

            assertThat(router(source).image().access().inbound().values())
                    .singleElement()
                    .matches(endpoint -> !endpoint.isPausedForStandby());
        });
    }

    @Test
    void aForcedRepetitionOfADrillLeavesTheSourceRunningAsAnnounced() {
        afterTheFirstCopy(() -> {
            new OperatedCluster(source).toggleEndpoint(SCRATCH);
            ForcedPromotion.promote(target.connect(), only(SCRATCH), newRun(), notes::add, false);
            assertThatThrownBy(() -> promotion(only(SCRATCH)).promote(0, 2, false))
                    .hasMessageContaining("promoted for a drill");
            assertThat(notes).anyMatch(note -> note.contains("It leaves those of a drill"));

            promotion(only(SCRATCH)).finishAndForce(0, 2, false);

            assertThat(router(source).image().access().inbound().values())
                    .singleElement()
                    .matches(endpoint -> !endpoint.isPausedForStandby());
        });
    }

    @Test
    void aSwitchFromAPassiveSourceSaysHowToCancelIt() {
        afterTheFirstCopy(() -> {
            new Administration(router(source))
                    .configure(
                            ConfigResource.ALL_BROKERS,
                            Map.of(PassiveMode.SETTING, "true"),
                            Set.of());

            assertThat(promotion(ALL).promote(0, 2, false)).contains(SCRATCH);

            assertThat(notes).anyMatch(note -> note.contains("`taffrail cluster mode active`"));
        });
    }

    private void startQueueAt(Site site, String position) {
        new Administration(router(site))
                .importMetadata(
                        List.of(
                                new ConfigChanged(
                                        ConfigResource.group("workers"),
                                        ShareConfigs.OFFSET_RESET,
                                        position)));
    }

    /** Runs the test in virtual time, once each topic has one copied record and no mirror runs. */
    private void afterTheFirstCopy(Runnable test) {
        afterTheFirstCopy(Release.TAFFRAIL, test);
    }

    private void afterTheFirstCopy(Release release, Runnable test) {
        try (source) {
            source.start(() -> {
                keyed.createTopics();
                create(SCRATCH);
                create(SCHEMAS);
                keyed.write();
                whileMirroring(
                        release.of(source),
                        ALL,
                        () ->
                                await(() ->
                                        release == Release.TAFFRAIL
                                                ? !traffic.copiedKeys().isEmpty()
                                                : isMirrored(SCRATCH)));
                test.run();
            });
            source.join();
        }
    }

    private void whileMirroring(MirrorOptions options, Runnable action) {
        whileMirroring(Release.TAFFRAIL.of(source), options, action);
    }

    private void whileMirroring(Connections from, MirrorOptions options, Runnable action) {
        var mirror = new Mirror(from, watchedTarget(), options, 2, newRun(), notes::add);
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
                    .hasMessageFindingMatch("Nothing (more )?was promoted")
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

    private static MirrorOptions without(String topic) {
        return new MirrorOptions(List.of(), List.of(topic), List.of(), false);
    }

    /**
     * Whether a gateway of the target computes the same keys for the topic as one of the source.
     */
    private boolean keysApplyTo(String topic) {
        MetadataImage image = router(target).image();
        return BackupConfigs.idempotencyScope(image, image.topic(topic))
                .equals(partition(source, topic).topicId().toString());
    }

    private List<String> recordProblems() {
        return Overview.read(target.connect(), ALL, newRun()).kinds().getFirst().problems();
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
