package io.taffrail.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts the values of a topic that are not what their column has; all threads of a scan do. */
final class Misfits {

    private final ConcurrentMap<Column, LongAdder> values = new ConcurrentHashMap<>();
    private final LongAdder withoutMembers = new LongAdder();

    void add(Column column) {
        values.computeIfAbsent(column, _ -> new LongAdder()).increment();
    }

    /** A value that is no JSON object, or breaks off. */
    void addWithoutMembers() {
        withoutMembers.increment();
    }

    /** A line for each column. */
    List<String> notes(String topic) {
        List<String> notes = new ArrayList<>();
        if (withoutMembers.sum() > 0) {
            notes.add(
                    "%s: %,d values are not JSON objects, so their fields are null"
                            .formatted(topic, withoutMembers.sum()));
        }
        values.entrySet().stream()
                .sorted(Map.Entry.comparingByKey((a, b) -> a.name().compareTo(b.name())))
                .forEach(each ->
                        notes.add(
                                "%s: %,d values of %s are not %s and are shown as null: read them with value->>'$.%s'"
                                        .formatted(
                                                topic,
                                                each.getValue().sum(),
                                                each.getKey().name(),
                                                each.getKey().type().plural,
                                                each.getKey().name())));
        return notes;
    }
}
