package io.taffrail.cli.setup;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.connector.ConnectClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Joins the dry runs of all sections into one list of steps. */
final class Planning {

    /**
     * @param directory the base of the file's relative paths
     * @param notes receives what the user should know, but is no change
     */
    record Input(
            Map<Section, List<Entry>> sections,
            Path directory,
            Prefixes pruned,
            Problems problems,
            Consumer<String> notes) {}

    interface EntryTask {
        void run(Entry entry) throws InterruptedException;
    }

    private final Input input;
    private final Api api;
    private final ConnectClient connect;
    private final List<Step> steps = new ArrayList<>();
    private final Set<String> newTopics = new HashSet<>();
    private final Map<Section, Set<List<String>>> identities = new EnumMap<>(Section.class);
    private int unchangedCount;

    Planning(Input input, Api api, ConnectClient connect) {
        this.input = input;
        this.api = api;
        this.connect = connect;
    }

    /**
     * @return deletions last, so that a replacement exists before what it replaces is gone
     * @throws CommandFailure with all errors
     */
    List<Step> steps() throws InterruptedException {
        for (Section section : Section.values()) {
            List<Entry> entries = entries(section);
            if (entries.isEmpty() && input.pruned().isEmpty()) {
                continue;
            }
            try {
                Kind.of(section).plan(this);
            } catch (Rejection e) {
                if (!input.sections().containsKey(section) && e.status() == Rejection.FORBIDDEN) {
                    note("The section %s is not pruned: %s".formatted(section.key(), e.reason()));
                } else {
                    problem(
                            entries.isEmpty() ? 0 : entries.getFirst().line(),
                            section.key() + ": " + e.reason());
                }
            }
        }
        input.problems().requireNone();
        return steps.stream().sorted(Comparator.comparing(Step::isDeletion)).toList();
    }

    /** Continues after a rejected entry. */
    void forEach(Section section, EntryTask task) throws InterruptedException {
        for (Entry entry : entries(section)) {
            try {
                task.run(entry);
            } catch (Rejection e) {
                problem(entry.lineOfMessage(e.reason()), e.reason());
            }
        }
    }

    List<Entry> entries(Section section) {
        return input.sections().getOrDefault(section, List.of());
    }

    /** Whether the section has an entry with these values in its identifying fields. */
    boolean names(Section section, String... identity) {
        return identities
                .computeIfAbsent(
                        section,
                        _ ->
                                entries(section).stream()
                                        .map(entry ->
                                                section.identity().stream()
                                                        .map(entry::text)
                                                        .toList())
                                        .collect(Collectors.toSet()))
                .contains(List.of(identity));
    }

    /** Adds a step, unless it would change nothing. */
    void add(int line, Change change, String state, Step.Task task) {
        add(line, change, state, null, task);
    }

    /** The same for the queue or webhook of a group. */
    void add(int line, Change change, String state, @Nullable String group, Step.Task task) {
        if (change.action() == Change.Action.CHANGE && change.differences().isEmpty()) {
            unchangedCount++;
        } else {
            add(new Step(line, List.of(change), state, group, task));
        }
    }

    void add(Step step) {
        steps.add(step);
    }

    void addUnchanged(int count) {
        unchangedCount += count;
    }

    int unchangedCount() {
        return unchangedCount;
    }

    void addNewTopic(String topic) {
        newTopics.add(topic);
    }

    boolean isNewTopic(String topic) {
        return newTopics.contains(topic);
    }

    /** The path for a dry run on a topic that an earlier step may create. */
    String onTopic(String topic, String path) {
        return isNewTopic(topic) ? path + "?new_topic=true" : path;
    }

    void problem(int line, String reason) {
        input.problems().add(line, reason);
    }

    void note(String text) {
        input.notes().accept(text);
    }

    Prefixes pruned() {
        return input.pruned();
    }

    Path directory() {
        return input.directory();
    }

    Api api() {
        return api;
    }

    ConnectClient connect() {
        return connect;
    }
}
