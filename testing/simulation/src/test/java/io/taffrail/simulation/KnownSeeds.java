package io.taffrail.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/**
 * The seeds that have shown a planted bug or a rare path, one per line. They only shorten a search:
 * a change of the code can give a seed another run.
 *
 * @param updated receives a copy of the stored file with the results of new searches
 */
public record KnownSeeds(Path stored, Path updated) {

    public static final KnownSeeds OF_PROJECT =
            new KnownSeeds(Path.of("known-seeds.txt"), Path.of("target", "known-seeds.txt"));

    /** Tries the stored seed, and then all others below {@code end}. */
    public OptionalLong find(Class<?> simulation, String what, long end, LongPredicate shows) {
        String name = simulation.getSimpleName() + ": " + what;
        try {
            long known = read(stored).getOrDefault(name, -1L);
            if (known >= 0 && shows.test(known)) {
                return OptionalLong.of(known);
            }
            OptionalLong found =
                    LongStream.range(0, end)
                            .filter(seed -> seed != known)
                            .filter(shows)
                            .findFirst();
            if (found.isPresent()) {
                note(name, found.getAsLong());
            }
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void note(String name, long seed) throws IOException {
        // Several test processes share the file.
        try (var lock =
                        FileChannel.open(
                                Path.of(updated + ".lock"),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                var _ = lock.lock()) {
            Map<String, Long> seeds = read(Files.exists(updated) ? updated : stored);
            seeds.put(name, seed);
            Files.write(
                    updated,
                    seeds.entrySet().stream()
                            .map(each -> each.getValue() + " " + each.getKey())
                            .toList());
        }
    }

    private static Map<String, Long> read(Path file) throws IOException {
        Map<String, Long> seeds = new TreeMap<>();
        for (String line : Files.readAllLines(file)) {
            String[] fields = line.split(" ", 2);
            seeds.put(fields[1], Long.parseLong(fields[0]));
        }
        return seeds;
    }
}
