package io.taffrail.broker.partition;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** This broker's traffic, in total and per topic, and which topics it has changed. Thread-safe. */
public final class Traffic {

    private final TopicTraffic all = new TopicTraffic(null);
    private final Map<String, TopicTraffic> topics = new ConcurrentHashMap<>();

    private long version;

    /**
     * @param version increases with every change, including the deletion of a topic
     * @param topics those that exist
     */
    public record Changes(long version, List<String> topics) {}

    /** The topics whose views or metadata have changed after that version; all of them for 0. */
    public synchronized Changes changesSince(long known) {
        List<String> changed = new ArrayList<>();
        topics.forEach((name, topic) -> {
            if (topic.takeChange()) {
                topic.version = ++version;
            }
            if (topic.version > known) {
                changed.add(name);
            }
        });
        return new Changes(version, changed);
    }

    /** The counters of a topic, created on first use. */
    TopicTraffic of(String topic) {
        return topics.computeIfAbsent(topic, _ -> new TopicTraffic(all));
    }

    /** The total, including deleted topics. */
    public TopicTraffic all() {
        return all;
    }

    /** A snapshot by topic name. */
    public Map<String, TopicTraffic> topics() {
        return Map.copyOf(topics);
    }

    void onMetadataChanged(String topic) {
        if (topics.get(topic) instanceof TopicTraffic known) {
            known.onChanged();
        }
    }

    /** Removes the counters of a deleted topic. */
    synchronized void forget(String topic) {
        topics.remove(topic);
        version++;
    }
}
