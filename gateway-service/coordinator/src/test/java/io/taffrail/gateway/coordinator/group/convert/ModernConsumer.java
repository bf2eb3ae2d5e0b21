package io.taffrail.gateway.coordinator.group.convert;

import io.taffrail.gateway.clusterclient.GatewayIncarnation;
import io.taffrail.gateway.coordinator.Rehearsal.Requested;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerHeartbeatResult;
import io.taffrail.gateway.coordinator.group.consumer.Heartbeat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A KIP-848 consumer of one topic, which applies its assignment and reports the partitions that it
 * owns.
 */
final class ModernConsumer {

    private final MixedGroup group;
    final String name;
    private String clientId;
    @Nullable String instanceId;
    private @Nullable String regex;
    int epoch;
    PartitionSet owned = PartitionSet.EMPTY;

    ModernConsumer(MixedGroup group, String name) {
        this.group = group;
        this.name = name;
        this.clientId = name;
    }

    /** Makes it a stream of the gateway. */
    ModernConsumer on(GatewayIncarnation gateway) {
        clientId = gateway.clientId();
        return this;
    }

    ModernConsumer named(String instance) {
        instanceId = instance;
        return this;
    }

    /** Subscribes to the topic with a regular expression. */
    ModernConsumer byPattern() {
        regex = MixedGroup.TOPIC + "+";
        return this;
    }

    Requested<ConsumerHeartbeatResult> tryToJoin() {
        return group.ask(heartbeat(Heartbeat.JOIN));
    }

    void join() {
        took(tryToJoin().value());
    }

    void beat() {
        if (epoch == Heartbeat.JOIN) {
            return;
        }
        took(group.ask(heartbeat(epoch)).value());
    }

    void leave() {
        group.ask(heartbeat(Heartbeat.LEAVE)).value();
        owned = PartitionSet.EMPTY;
    }

    void leaveForAWhile() {
        group.ask(heartbeat(Heartbeat.LEAVE_STATIC)).value();
        owned = PartitionSet.EMPTY;
    }

    private void took(ConsumerHeartbeatResult response) {
        epoch = response.memberEpoch();
        if (response.assignment() != null) {
            owned = response.assignment();
        }
    }

    private Heartbeat heartbeat(int saidEpoch) {
        boolean isJoin = saidEpoch == Heartbeat.JOIN;
        return new Heartbeat(
                MixedGroup.GROUP,
                name,
                saidEpoch,
                instanceId,
                null,
                isJoin ? 30_000 : -1,
                isJoin && regex == null ? List.of(MixedGroup.TOPIC) : null,
                isJoin ? regex : null,
                null,
                isJoin ? PartitionSet.EMPTY : owned,
                clientId,
                "/127.0.0.1",
                true);
    }

    @Override
    public String toString() {
        return name + "@" + epoch + owned.partitions(MixedGroup.TOPIC_ID);
    }
}
