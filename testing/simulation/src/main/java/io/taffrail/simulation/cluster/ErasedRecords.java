package io.taffrail.simulation.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.read.ErasurePendingException;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.read.ReadableLog;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.ErasureProgress;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.simulation.disk.SimDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Knows which records each erasure covers, and checks that exactly those disappear. */
final class ErasedRecords {

    /** The name and the length of the header that identifies a record. */
    private static final byte[] HEADER = "value\u0010".getBytes(UTF_8);

    private final SimWorld world;
    private final int partitions;
    private final Map<UUID, Set<Long>> byErasure = new LinkedHashMap<>();

    ErasedRecords(SimWorld world, int partitions) {
        this.world = world;
        this.partitions = partitions;
    }

    void onRequested(UUID erasure, Set<Long> values) {
        byErasure.put(erasure, values);
    }

    private Set<Long> values(Predicate<ErasureProgress> state) {
        return values(world.controllers().image(), state);
    }

    private Set<Long> values(MetadataImage image, Predicate<ErasureProgress> state) {
        Set<Long> values = new HashSet<>();
        for (Erasure each : image.erasures().all()) {
            if (state.test(each.progress())) {
                values.addAll(byErasure.getOrDefault(each.request().id(), Set.of()));
            }
        }
        return values;
    }

    private static @Nullable Partitions partitionsOf(SimBroker broker) {
        return broker.incarnation() instanceof SimBrokerIncarnation run ? run.partitions() : null;
    }

    private static @Nullable PartitionView viewOf(SimBroker broker, int partition) {
        return partitionsOf(broker) instanceof Partitions here
                        && here.find(ClusterChecker.TOPIC, partition) instanceof Partition found
                ? found.view()
                : null;
    }

    /**
     * No replica serves a record that is hidden in its broker's metadata, or whose erasure is
     * complete.
     *
     * @return whether one withholds records
     */
    boolean checkReads() {
        boolean isWithheld = false;
        for (SimBroker broker : world.brokers()) {
            Set<Long> hidden = values(ErasureProgress::isComplete);
            if (partitionsOf(broker) instanceof Partitions here) {
                hidden.addAll(values(here.image(), ErasureProgress::isHidden));
            }
            for (int p = 0; p < partitions && broker.isServing() && !hidden.isEmpty(); p++) {
                if (viewOf(broker, p) instanceof PartitionView view && view.leaderEpoch() >= 0) {
                    isWithheld |= !checkReads(broker, view, hidden);
                }
            }
        }
        return isWithheld;
    }

    private static boolean checkReads(SimBroker broker, PartitionView view, Set<Long> hidden) {
        ReadableLog log = view.records();
        for (int slot = 0; slot < 4; slot++) {
            // From several offsets, because a read ends with its segment.
            long from = slot * view.highWatermark() / 4;
            try {
                if (log.read(from, 1 << 20, view.highWatermark(), true) instanceof LogSlice slice
                        && slice.file() != null) {
                    forEachValue(
                            slice.file().bytes(slice.position(), slice.sizeInBytes()),
                            value -> {
                                if (hidden.contains(value)) {
                                    throw new Violation(
                                            "broker %d serves %s, which was erased; its log is at %s",
                                            broker.id(),
                                            Values.describe(value),
                                            view.log().erased());
                                }
                            });
                }
            } catch (ErasurePendingException e) {
                return false;
            } catch (IOException e) {
                // Damaged, or on a failed disk.
            }
        }
        return true;
    }

    /** No file has a record of a completed erasure, now or after a power loss. */
    void checkFiles(Random random) {
        Set<Long> gone = values(ErasureProgress::isComplete);
        for (SimBroker broker : world.brokers()) {
            SimDisk disk = broker.disk().copy(random);
            checkFiles(broker, disk, gone);
            disk.crash();
            checkFiles(broker, disk, gone);
        }
    }

    private static void checkFiles(SimBroker broker, SimDisk disk, Set<Long> gone) {
        for (Path file : disk.allFiles()) {
            try {
                forEachValue(
                        ByteBuffer.wrap(Checkpoint.readAll(disk, file)),
                        value -> {
                            if (gone.contains(value)) {
                                throw new Violation(
                                        "%s of broker %d has %s, whose erasure is complete",
                                        file, broker.id(), Values.describe(value));
                            }
                        });
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static void forEachValue(ByteBuffer bytes, LongConsumer action) {
        ByteBuffer header = ByteBuffer.wrap(HEADER);
        for (int at = bytes.position(); at + HEADER.length + Long.BYTES <= bytes.limit(); at++) {
            if (bytes.get(at) == HEADER[0] && bytes.slice(at, HEADER.length).equals(header)) {
                action.accept(bytes.getLong(at + HEADER.length));
            }
        }
    }

    /** Every replica has every other record, unless compaction may have removed it. */
    void checkOthers(boolean isCompacted) {
        Set<Long> erased = values(_ -> true);
        for (int p = 0; p < partitions; p++) {
            VisibleRecords all = world.checker().visible(p);
            Map<Object, Long> expected = new HashMap<>();
            for (long offset = 0; offset < all.size(); offset++) {
                long value = all.value(offset);
                expected.put(isCompacted ? Arrays.toString(Values.key(value)) : value, value);
            }
            expected.values()
                    .removeIf(value ->
                            erased.contains(value) || (isCompacted && Values.isTombstone(value)));
            for (SimBroker broker : world.brokers()) {
                Set<Long> missing = new HashSet<>(expected.values());
                try {
                    if (viewOf(broker, p) instanceof PartitionView view) {
                        LogReading.forEach(
                                view.log(), 0, all.size(), (_, value, _) -> missing.remove(value));
                    }
                } catch (DamagedLogException e) {
                    throw new Violation("an erased log cannot be read: %s", e);
                }
                if (!missing.isEmpty()) {
                    throw new Violation(
                            "broker %d lacks %s, which no erasure covers",
                            broker.id(), Values.describe(missing.iterator().next()));
                }
            }
        }
    }
}
