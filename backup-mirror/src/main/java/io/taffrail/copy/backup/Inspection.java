package io.taffrail.copy.backup;

import io.taffrail.copy.backup.Manifest.Partition;
import io.taffrail.copy.backup.Manifest.Range;
import io.taffrail.copy.backup.Manifest.Topic;
import io.taffrail.copy.run.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the missing and corrupt objects of a backup. */
public final class Inspection {

    private static final int PROBLEMS_LISTED_MAX = 1_000;
    private static final int OBJECTS_AT_ONCE = 1_000;

    private final Repository repository;
    private final Indexes indexes;
    private final Run run;

    /** The damaged objects, of which only the first are kept. Thread-safe. */
    static final class Problems {
        private final List<String> first = new ArrayList<>();
        private long count;

        private synchronized void add(String problem, Topic topic) {
            if (count++ < PROBLEMS_LISTED_MAX) {
                first.add(problem + " (topic " + topic.name() + ")");
            }
        }

        synchronized long count() {
            return count;
        }

        /** One line for each. */
        synchronized List<String> lines() {
            return Stream.concat(
                            first.stream().sorted(),
                            count > first.size()
                                    ? Stream.of(
                                            "%d more objects are damaged"
                                                    .formatted(count - first.size()))
                                    : Stream.empty())
                    .toList();
        }
    }

    public Inspection(Repository repository, Run run) {
        this.repository = repository;
        this.indexes = new Indexes(repository);
        this.run = run;
    }

    /** Lists the target, and returns whether it had a range's object with the right size. */
    Predicate<Range> listObjects() {
        var listed = new KeySet(run);
        repository.list(Repository.DATA, (key, bytes) -> listed.add(bytes + key));
        return range -> listed.mayContain(range.bytes() + range.object());
    }

    /** Compares these topics with a listing, and reads only their indexes. */
    Problems missingObjects(List<Topic> topics) {
        Predicate<Range> isListed = listObjects();
        var problems = new Problems();
        run.forEach(
                topics.stream()
                        .flatMap(topic ->
                                topic.partitions().stream().map(each -> Map.entry(topic, each)))
                        .toList(),
                each ->
                        indexes.forEachRange(
                                each.getValue(),
                                range -> {
                                    if (!isListed.test(range)) {
                                        problems.add(
                                                "Object "
                                                        + range.object()
                                                        + " is missing or truncated",
                                                each.getKey());
                                    }
                                },
                                problem -> problems.add(problem, each.getKey())));
        return problems;
    }

    /** Reads every object of the backup, and returns one line for each problem. */
    public List<String> verify(Manifest backup, Secrets secrets) {
        if (secrets.hasKey() || !backup.encrypted()) {
            secrets.open(backup);
        }
        run.progress().begin("verifying", backup.sizeBytes());
        var problems = new Problems();
        List<Map.Entry<Topic, Range>> pending = new ArrayList<>();
        for (Topic topic : backup.topics()) {
            for (Partition partition : topic.partitions()) {
                indexes.forEachRange(
                        partition,
                        range -> {
                            pending.add(Map.entry(topic, range));
                            if (pending.size() == OBJECTS_AT_ONCE) {
                                verify(pending, problems);
                            }
                        },
                        problem -> problems.add(problem, topic));
            }
        }
        verify(pending, problems);
        return problems.lines();
    }

    private void verify(List<Map.Entry<Topic, Range>> pending, Problems problems) {
        run.forEach(
                pending,
                each -> {
                    Range range = each.getValue();
                    String problem = Repository.problem(range, repository.get(range.object()));
                    if (problem != null) {
                        problems.add(problem, each.getKey());
                    }
                    run.onCopied(range.bytes(), range.bytes());
                });
        pending.clear();
    }
}
