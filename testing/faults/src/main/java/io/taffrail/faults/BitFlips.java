package io.taffrail.faults;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Faults that flip one bit in a file of a stopped broker. */
final class BitFlips {

    /** Chooses one file from a list that is sorted by name. */
    interface Choice {
        Path of(List<Path> files);
    }

    // These files belong to the log directory, not to one partition.
    private static final String CHECKPOINT = "checkpoint";
    private static final String JOURNAL = ".0";

    private BitFlips() {}

    static List<Fault> all() {
        List<Fault> all = new ArrayList<>();
        for (FaultTarget role : List.of(FaultTarget.LEADER, FaultTarget.FOLLOWER)) {
            // Damage at the same position in two replicas would amount to two failed disks, so each
            // load has one flip.
            all.add(
                    flip("flip-sealed", role, "sealed segment", ".log", List::getFirst)
                            .oncePerLoad());
            all.add(flip("flip-active", role, "active segment", ".log", List::getLast));
            all.add(flip("flip-index", role, "offset index", ".index", List::getFirst));
            all.add(flip("flip-checkpoint", role, "checkpoint", CHECKPOINT, List::getFirst));
            all.add(flip("flip-journal", role, "journal", JOURNAL, List::getFirst));
        }
        return all;
    }

    private static Fault flip(
            String name, FaultTarget role, String what, String suffix, Choice choice) {
        return Fault.of(
                        role == FaultTarget.LEADER ? name : name + "-" + role.label(),
                        role.label() + ", " + what,
                        context -> {
                            Node node = role.in(context);
                            // A broker with one partition has no journal until it gets another one.
                            FaultCluster.await(
                                    "a %s in %s".formatted(what, node.data()),
                                    () -> has(node, file -> file.endsWith(suffix)));
                            context.kill(List.of(node));
                            flip(choice.of(files(context, node, suffix)), context.random());
                            node.start();
                            context.cluster().awaitHealthy();
                            // Clients read from the leader, so the broker with the damage must
                            // lead.
                            context.cluster()
                                    .topics()
                                    .makeLeader(context.topic(), context.partition(), node);
                        })
                .withBallast();
    }

    /** The matching files of the partition and of the log directory. */
    private static List<Path> files(FaultContext context, Node node, String suffix)
            throws IOException {
        String directory = "/" + context.topic() + "-" + context.partition() + "/";
        return files(
                node,
                file ->
                        file.endsWith(suffix)
                                && (suffix.equals(CHECKPOINT)
                                        || suffix.equals(JOURNAL)
                                        || file.contains(directory)));
    }

    /** Whether a running node has a matching, non-empty file. */
    private static boolean has(Node node, Predicate<String> wanted) {
        try {
            return !files(node, wanted).isEmpty();
        } catch (IOException | UncheckedIOException e) {
            // There is none, or files changed during the scan.
            return false;
        }
    }

    /** The node's matching, non-empty files, sorted by name. */
    static List<Path> files(Node node, Predicate<String> wanted) throws IOException {
        try (Stream<Path> all = Files.walk(node.data())) {
            List<Path> found =
                    all.filter(Files::isRegularFile)
                            .filter(file -> wanted.test(file.toString()))
                            .filter(file -> file.toFile().length() > 0)
                            .sorted(Comparator.comparing(Path::toString))
                            .toList();
            if (found.isEmpty()) {
                throw new IOException("there is no such file in " + node.data());
            }
            return found;
        }
    }

    /**
     * Flips a bit in the written part of the file, because indexes and Raft logs are padded with
     * zeros.
     */
    static void flip(Path path, RandomGenerator random) throws IOException {
        long at = random.nextLong(writtenBytes(Files.readAllBytes(path)));
        int bit = random.nextInt(8);
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(at);
            int value = file.read();
            file.seek(at);
            file.write(value ^ (1 << bit));
        }
        System.err.printf("flipped bit %d of byte %d of %s%n", bit, at, path);
    }

    /** The length of the content without its trailing zeros, at least 1. */
    static int writtenBytes(byte[] content) {
        int end = content.length;
        while (end > 1 && content[end - 1] == 0) {
            end--;
        }
        return end;
    }
}
