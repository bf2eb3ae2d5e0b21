package io.taffrail.gateway.coordinator.group.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.CoordinatorRecordCodec;
import io.taffrail.gateway.coordinator.api.GroupRecords;
import io.taffrail.gateway.coordinator.group.DirectoryRequest.DeleteGroup;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.machine.GroupMachine;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Commit;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Delete;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Offset;
import io.taffrail.gateway.coordinator.group.streams.StreamThread;
import io.taffrail.kernel.fault.ErrorCode;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compaction may remove any entry that has a later one with the same key, and tombstones after
 * {@code delete.retention.ms}. A gateway that loads the remainder must get the same state as from
 * the full log.
 */
@Tag("slow")
class CompactedHistoryTest {

    private static final CoordinatorRecordCodec<GroupEntry> CODEC = new GroupRecords();
    private static final Supplier<GroupSettings> SETTINGS = () -> GroupSettings.DEFAULT;
    private static final int STEPS = 80;
    private static final int COMPACTIONS = 25;

    private final MixedGroup group = new MixedGroup();
    private final List<ClassicConsumer> classics = new ArrayList<>();
    private final List<ModernConsumer> moderns = new ArrayList<>();
    private int made;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void aCompactedLogLoadsTheSameStateAsTheFullLog(long seed) {
        var random = new Random(seed);
        boolean areCooperative = random.nextBoolean();
        for (int step = 0; step < STEPS; step++) {
            step(random, areCooperative);
        }
        assertCompactionsLoadAlike(seed, random);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void soDoesAGroupThatChangesBetweenTheClassicAndStreamsProtocols(long seed) {
        var random = new Random(seed);
        group.createChangelog();
        for (int round = 0; round < 3; round++) {
            commit(MixedGroup.GROUP, random);
            ClassicConsumer classic = group.eager("c" + round);
            classic.join();
            group.settle();
            assertCompactionsLoadAlike(seed, random);
            classic.leave();
            group.forget(classic);

            var threads =
                    Stream.of("a", "b", "c")
                            .map(id ->
                                    new StreamThread(
                                            group.shard,
                                            MixedGroup.GROUP,
                                            id,
                                            id,
                                            MixedGroup.TOPIC))
                            .toList();
            for (int step = 0; step < 10; step++) {
                threads.get(random.nextInt(threads.size())).beat().value();
                group.shard.advance(1_000);
            }
            assertCompactionsLoadAlike(seed, random);
            threads.forEach(each -> each.send(-1));
        }
    }

    private void assertCompactionsLoadAlike(long seed, Random random) {
        List<GroupEntry> log = group.shard.log();
        GroupMachine whole = loaded(log);
        for (int i = 0; i < COMPACTIONS; i++) {
            List<GroupEntry> compacted = compacted(log, random);
            assertThat(loaded(compacted))
                    .as(
                            "seed %d, compaction %d: %d of %d entries",
                            seed, i, compacted.size(), log.size())
                    .usingRecursiveComparison()
                    .comparingOnlyFields("directory.groups")
                    .isEqualTo(whole);
        }
    }

    /** Randomly adds and removes members of both protocols, offsets and whole groups. */
    private void step(Random random, boolean areCooperative) {
        int members = classics.size() + moderns.size();
        switch (random.nextInt(10)) {
            case 0, 1 -> {
                if (members < 5) {
                    String name = "c" + made++;
                    ClassicConsumer consumer =
                            areCooperative ? group.cooperative(name) : group.eager(name);
                    consumer.join();
                    classics.add(consumer);
                }
            }
            case 2, 3 -> {
                if (members < 5) {
                    ModernConsumer consumer = group.modern("m" + made++);
                    (random.nextBoolean() ? consumer.byPattern() : consumer).join();
                    moderns.add(consumer);
                }
            }
            case 4 -> {
                if (!classics.isEmpty()) {
                    ClassicConsumer gone = classics.remove(random.nextInt(classics.size()));
                    gone.leave();
                    group.forget(gone);
                }
            }
            case 5 -> {
                if (!moderns.isEmpty()) {
                    ModernConsumer gone = moderns.remove(random.nextInt(moderns.size()));
                    gone.leave();
                    group.forget(gone);
                }
            }
            case 6 -> {
                // Rejected while the group has members.
                group.ask(new DeleteGroup(MixedGroup.GROUP));
                group.ask(new DeleteGroup("tool" + random.nextInt(3)));
            }
            case 7 -> commit("tool" + random.nextInt(3), random);
            case 8 -> {
                commit(MixedGroup.GROUP, random);
                group.ask(new Delete("tool" + random.nextInt(3), List.of(partition(random))));
            }
            default -> {
                if (members > 0) {
                    group.settle();
                }
            }
        }
    }

    /** Accepted only for a group without members. */
    private void commit(String groupId, Random random) {
        group.ask(
                new Commit(
                        groupId,
                        "",
                        null,
                        -1,
                        -1,
                        ErrorCode.UNKNOWN_MEMBER_ID,
                        List.of(new Offset(partition(random), null, random.nextInt(99), -1, ""))));
    }

    private static TopicPartition partition(Random random) {
        return new TopicPartition(MixedGroup.TOPIC, random.nextInt(MixedGroup.PARTITIONS));
    }

    /**
     * A compaction removes entries that have a later entry with the same key in the range that it
     * has indexed. It starts at the oldest segment and may stop halfway, so older entries have been
     * through more compactions than newer ones.
     */
    private static List<GroupEntry> compacted(List<GroupEntry> log, Random random) {
        int last = random.nextInt(log.size() + 1);
        int secondLast = random.nextInt(last + 1);
        int endedAt = random.nextInt(last + 1);
        int oldTombstones = random.nextInt(secondLast + 1);
        Map<ByteBuffer, Integer> laterOfKey = new HashMap<>();
        Deque<GroupEntry> rest = new ArrayDeque<>();
        for (int i = log.size() - 1; i >= 0; i--) {
            GroupEntry entry = log.get(i);
            Integer later = laterOfKey.put(CODEC.key(entry), i);
            boolean isReplaced = later != null && later < (i < endedAt ? last : secondLast);
            boolean isOldTombstone = i < oldTombstones && CODEC.value(entry) == null;
            if (!isReplaced && !isOldTombstone) {
                rest.addFirst(entry);
            }
        }
        return List.copyOf(rest);
    }

    private static GroupMachine loaded(List<GroupEntry> log) {
        var machine = new GroupMachine(SETTINGS);
        for (GroupEntry entry : log) {
            machine.replay(CODEC.read(CODEC.key(entry), CODEC.value(entry)));
        }
        return machine;
    }
}
