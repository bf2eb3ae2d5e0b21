package io.taffrail.bench.subscribers;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.GroupState;
import org.jspecify.annotations.Nullable;

/** Observes the group through Kafka's admin client. */
final class GroupWatch implements AutoCloseable {

    private static final int FIRST_GATEWAY_ID = 1000;
    private static final long RESPONSE_TIMEOUT_S = 10;

    private final Admin admin;
    private final String group;

    GroupWatch(Admin admin, String group) {
        this.admin = admin;
        this.group = group;
    }

    static Admin admin(String bootstrap) {
        return Admin.create(
                Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "request.timeout.ms",
                        "3000",
                        "default.api.timeout.ms",
                        "10000"));
    }

    private @Nullable ConsumerGroupDescription description() throws InterruptedException {
        try {
            var described = admin.describeConsumerGroups(List.of(group)).describedGroups();
            return requireNonNull(described.get(group)).get(RESPONSE_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return null;
        }
    }

    boolean isStableWith(int members) throws InterruptedException {
        ConsumerGroupDescription known = description();
        return known != null
                && known.members().size() == members
                && known.groupState() == GroupState.STABLE;
    }

    /** A human-readable summary of the group's state. */
    String state() throws InterruptedException {
        ConsumerGroupDescription known = description();
        return known == null
                ? "unknown"
                : known.members().size() + " members, " + known.groupState();
    }

    /** The zero-based index of the gateway that coordinates the group. */
    int coordinator() throws InterruptedException {
        ConsumerGroupDescription known = description();
        if (known == null) {
            throw new IllegalStateException("no answer names the coordinator of group " + group);
        }
        return known.coordinator().id() - FIRST_GATEWAY_ID;
    }

    @Override
    public void close() {
        admin.close();
    }
}
