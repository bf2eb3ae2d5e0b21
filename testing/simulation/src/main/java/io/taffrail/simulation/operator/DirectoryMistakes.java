package io.taffrail.simulation.operator;

import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.simulation.cluster.DiskDamage;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimWorld;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.disk.SimDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Operator mistakes with the log directory of a stopped broker. */
final class DirectoryMistakes {

    /** Names that resemble partition directories, or directories that a broker deletes. */
    private static final List<String> FOREIGN_NAMES =
            List.of("backup-20260101", "orders-7", "to-delete", "lost+found");

    private final SimWorld world;
    private final Redundancy redundancy;
    private final Agenda agenda;
    private final Random random;
    private final Map<Integer, List<Path>> foreignFiles = new TreeMap<>();
    private final Map<Integer, List<Copy>> copies = new HashMap<>();

    /**
     * @param run the process that was running when the copy was taken, or null
     */
    private record Copy(SimDisk disk, @Nullable UUID run) {}

    DirectoryMistakes(SimWorld world, Redundancy redundancy, Agenda agenda, Random random) {
        this.world = world;
        this.redundancy = redundancy;
        this.agenda = agenda;
        this.random = random;
    }

    /** Takes a replica's broker down, or all brokers, makes the mistake, and starts them again. */
    void make(Action mistake, PartitionModel partition) {
        List<SimBroker> down =
                random.nextBoolean()
                        ? world.brokers()
                        : List.of(world.broker(agenda.anyOf(partition.image().replicas())));
        boolean isClean = needsCleanStop(mistake) || random.nextBoolean();
        down.forEach(each -> agenda.within(100, isClean ? each::stop : each::kill));
        agenda.when(
                () -> down.stream().allMatch(each -> each.incarnation() == null),
                1_000,
                () ->
                        agenda.within(
                                100,
                                () -> {
                                    SimBroker victim = victim(down, partition);
                                    if (victim.incarnation() == null) {
                                        make(mistake, victim, partition);
                                    }
                                    victim.start();
                                    down.forEach(each -> agenda.within(2_000, each::start));
                                }));
    }

    /** After a crash, a broker cannot distinguish a lost tail from one that was never written. */
    private static boolean needsCleanStop(Action mistake) {
        return mistake == Action.TRUNCATED_SEGMENT || mistake == Action.DAMAGED_RECORD;
    }

    /** Usually picks the broker that stopped last, which the controllers wait for. */
    private SimBroker victim(List<SimBroker> down, PartitionModel partition) {
        List<SimBroker> inSync =
                down.stream().filter(each -> partition.image().isr().contains(each.id())).toList();
        return agenda.anyOf(inSync.isEmpty() || random.nextInt(3) == 0 ? down : inSync);
    }

    private void make(Action mistake, SimBroker broker, PartitionModel partition) {
        // Edited on a copy, so that the result is durable without a sync that could fail.
        SimDisk disk = copyOf(broker.disk());
        try {
            SimDisk result =
                    switch (mistake) {
                        case OLDER_COPY -> olderCopy(broker);
                        case EMPTY_DIRECTORY -> unmount(broker);
                        default -> edit(mistake, broker, disk, partition) ? disk : null;
                    };
            if (result != null) {
                agenda.note(mistake, "broker " + broker.id() + ", " + partition);
                broker.mount(copyOf(result));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean edit(Action mistake, SimBroker broker, SimDisk disk, PartitionModel partition)
            throws IOException {
        Path directory = directoryOf(partition);
        List<Path> files = disk.allFiles().stream().filter(f -> f.startsWith(directory)).toList();
        List<Path> segments = new ArrayList<>();
        for (Path file : files) {
            if (file.toString().endsWith(".log") && disk.size(file) > 0) {
                segments.add(file);
            }
        }
        if (needsCleanStop(mistake) && (segments.isEmpty() || !wasStoppedCleanly(disk))) {
            return false;
        }
        return switch (mistake) {
            case FOREIGN_DIRECTORY -> addForeignFile(disk, broker);
            case DELETED_INDEXES -> deleteIndexes(disk, files);
            case MISSING_PARTITION ->
                    delete(disk, files)
                            && delete(disk, List.of(directory))
                            && redundancy.tryDamage(broker);
            case TRUNCATED_SEGMENT -> truncate(disk, segments) && redundancy.tryDamage(broker);
            case DAMAGED_RECORD ->
                    DiskDamage.corrupt(disk, random, agenda.anyOf(segments), partition.endOffset())
                            && redundancy.tryDamage(broker);
            default -> throw new IllegalArgumentException(mistake.name());
        };
    }

    static Path directoryOf(PartitionModel partition) {
        return SimBroker.LOG_DIRECTORY.resolve(partition.topic + "-" + partition.partition);
    }

    private static boolean wasStoppedCleanly(SimDisk disk) {
        return disk.exists(SimBroker.LOG_DIRECTORY.resolve(".clean-shutdown"));
    }

    private boolean addForeignFile(SimDisk disk, SimBroker broker) throws IOException {
        Path directory = SimBroker.LOG_DIRECTORY.resolve(agenda.anyOf(FOREIGN_NAMES));
        Path file = directory.resolve("accounts.sql");
        disk.createDirectories(directory);
        disk.open(file).close();
        return foreignFiles.computeIfAbsent(broker.id(), _ -> new ArrayList<>()).add(file);
    }

    void checkForeignFiles() {
        foreignFiles.forEach((brokerId, files) -> {
            for (Path file : files) {
                if (!world.broker(brokerId).disk().exists(file)) {
                    throw new Violation("broker %d has removed %s", brokerId, file);
                }
            }
        });
    }

    private boolean deleteIndexes(SimDisk disk, List<Path> files) throws IOException {
        String suffix = agenda.anyOf(List.of("index", ".index", ".txnindex", ".txnindex"));
        return delete(disk, files.stream().filter(f -> f.toString().endsWith(suffix)).toList());
    }

    private static boolean delete(SimDisk disk, List<Path> paths) throws IOException {
        for (Path path : paths) {
            disk.delete(path);
        }
        return !paths.isEmpty();
    }

    private boolean truncate(SimDisk disk, List<Path> segments) throws IOException {
        Path segment = random.nextBoolean() ? segments.getLast() : agenda.anyOf(segments);
        try (AppendFile file = disk.open(segment)) {
            file.truncate(random.nextInt(4) == 0 ? 0 : random.nextLong(file.size()));
        }
        return true;
    }

    /** Backs up every broker, running or not. */
    void takeCopies() {
        for (SimBroker broker :
                redundancy.isAnyDamaged() ? List.<SimBroker>of() : world.brokers()) {
            if (broker.incarnation() == null || broker.isServing()) {
                UUID run =
                        broker.incarnation() == null ? null : registration(broker).incarnationId();
                copies.computeIfAbsent(broker.id(), _ -> new ArrayList<>())
                        .add(new Copy(copyOf(broker.disk()), run));
            }
        }
    }

    private @Nullable SimDisk olderCopy(SimBroker broker) {
        List<Copy> taken = copies.get(broker.id());
        Copy copy = taken == null ? null : agenda.anyOf(taken);
        // A copy from a run that later crashed is not detected at startup. See SnapshotRestore.
        if (copy == null
                || registration(broker).incarnationId().equals(copy.run())
                        && !world.controllers().image().recovery().hasShutDown(broker.id())
                || !redundancy.tryDamage(broker)) {
            return null;
        }
        forgetForeignFiles(broker);
        return copy.disk();
    }

    private @Nullable SimDisk unmount(SimBroker broker) {
        if (!redundancy.tryUnmount(broker)) {
            return null;
        }
        SimDisk unmounted = copyOf(broker.disk());
        List<UUID> known = registration(broker).logDirectories();
        BooleanSupplier isReplaced = () -> !registration(broker).logDirectories().equals(known);
        forgetForeignFiles(broker);
        agenda.when(
                isReplaced,
                1_000,
                () -> {
                    if (!isReplaced.getAsBoolean()) {
                        broker.kill();
                        forgetForeignFiles(broker);
                        broker.mount(unmounted);
                        broker.start();
                    }
                });
        return new SimDisk(random);
    }

    private void forgetForeignFiles(SimBroker broker) {
        checkForeignFiles();
        foreignFiles.remove(broker.id());
    }

    private NodeImage registration(SimBroker broker) {
        return Objects.requireNonNull(world.controllers().image().node(broker.id()));
    }

    private SimDisk copyOf(SimDisk disk) {
        return disk.copy(new Random(random.nextLong()));
    }
}
