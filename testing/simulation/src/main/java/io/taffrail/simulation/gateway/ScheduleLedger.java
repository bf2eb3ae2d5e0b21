package io.taffrail.simulation.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.keys.Murmur2;
import io.taffrail.simulation.cluster.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What the clients know about each scheduled value, and the checks that follow from it. */
final class ScheduleLedger {

    /** What may become of a value. */
    enum Fate {
        DELIVERED,
        NOT_DELIVERED,
        PENDING,
        /** Its write has no response, or it was replaced at about its time. */
        EITHER
    }

    /** One write of a pending record. */
    static final class Version {
        final long value;
        final String id;
        final long dueMs;
        Fate fate = Fate.EITHER;
        String why = "its write has no response";

        private Version(long value, String id, long dueMs) {
            this.value = value;
            this.id = id;
            this.dueMs = dueMs;
        }

        byte[] key() {
            return ("key-" + value % 5).getBytes(UTF_8);
        }

        void expect(Fate next, String reason) {
            fate = next;
            why = reason;
        }
    }

    /** A committed record of the topic. */
    record Delivery(long value, int partition, long timestampMs) {}

    private final List<Version> versions = new ArrayList<>();

    Version add(String id, long dueMs) {
        versions.add(new Version(versions.size(), id, dueMs));
        return versions.getLast();
    }

    long count(Fate fate) {
        return versions.stream().filter(each -> each.fate == fate).count();
    }

    /**
     * @param pending the values that the owner lists
     */
    void check(List<Delivery> deliveries, Set<Long> pending, int partitions) {
        Set<Long> delivered = new HashSet<>();
        for (Delivery each : deliveries) {
            Version version = versions.get((int) each.value());
            if (!delivered.add(each.value())) {
                throw new Violation(
                        "value %d of %s was delivered twice", version.value, version.id);
            }
            if (each.timestampMs() < version.dueMs) {
                throw new Violation(
                        "value %d was delivered %d ms early",
                        version.value, version.dueMs - each.timestampMs());
            }
            if (each.partition() != Murmur2.partition(version.key(), partitions)) {
                throw new Violation(
                        "value %d is in partition %d, and not in that of its key",
                        version.value, each.partition());
            }
        }
        for (Version version : versions) {
            boolean isPending = pending.contains(version.value);
            boolean isDelivered = delivered.contains(version.value);
            Fate actual =
                    isDelivered ? Fate.DELIVERED : isPending ? Fate.PENDING : Fate.NOT_DELIVERED;
            if ((isPending && isDelivered)
                    || (version.fate != Fate.EITHER && version.fate != actual)) {
                throw new Violation(
                        "value %d of %s is %s%s, but %s",
                        version.value,
                        version.id,
                        actual,
                        isPending && isDelivered ? " and pending" : "",
                        version.why);
            }
        }
    }
}
