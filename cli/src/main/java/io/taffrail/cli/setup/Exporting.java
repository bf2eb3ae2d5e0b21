package io.taffrail.cli.setup;

import io.taffrail.cli.connector.ConnectClient;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;

/**
 * The source of an export.
 *
 * @param topics all topics that the user may describe, except the internal ones
 * @param notes receives what the export omits
 */
record Exporting(
        Api api,
        Admin admin,
        ConnectClient connect,
        Prefixes selected,
        Set<String> topics,
        Consumer<String> notes) {

    /** Stands for a secret. Its variable's name is made of these words. */
    record Secret(String words) {}

    /** A webhook or an inbound endpoint outlives its topic, but cannot be created without it. */
    boolean includes(Section section, String topic, String name) {
        if (selected.match(topic) && !topics.contains(topic)) {
            notes.accept(
                    "The %s %s is not exported, because its topic %s is deleted or internal."
                            .formatted(section.noun(), name, topic));
        }
        return selected.match(topic) && topics.contains(topic);
    }
}
