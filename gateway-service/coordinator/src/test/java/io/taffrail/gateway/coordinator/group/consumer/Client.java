package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.Rehearsal.Requested;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A member that behaves like a real consumer: it applies assignments, and revokes partitions on
 * request.
 */
final class Client {

    private final Stage stage;
    private final String memberId;
    private @Nullable String instanceId;
    private @Nullable List<String> topics;
    private @Nullable String regex;
    private @Nullable String assignor;
    private String clientId = "client";
    private Predicate<String> isVisible = _ -> true;
    private int rebalanceTimeoutMs = 30_000;
    private int epoch;
    private PartitionSet owned = PartitionSet.EMPTY;
    private PartitionSet told = PartitionSet.EMPTY;

    Client(Stage stage, String memberId) {
        this.stage = stage;
        this.memberId = memberId;
    }

    Client named(String instance) {
        instanceId = instance;
        return this;
    }

    /** Sets the client id. A gateway's client id identifies its incarnation. */
    Client from(String client) {
        clientId = client;
        return this;
    }

    /** Restricts the member's user to describing these topics. */
    Client seeing(String... names) {
        isVisible = Set.of(names)::contains;
        return this;
    }

    Client voting(String name) {
        assignor = name;
        return this;
    }

    Client revokingWithin(int ms) {
        rebalanceTimeoutMs = ms;
        return this;
    }

    Client join(String... names) {
        topics = List.of(names);
        took(joining().value());
        return this;
    }

    Client joinRegex(String expression) {
        regex = expression;
        took(joining().value());
        return this;
    }

    ErrorCode rejectedJoin(String... names) {
        topics = List.of(names);
        return joining().rejection();
    }

    ErrorCode rejectedRegex(String expression) {
        regex = expression;
        return joining().rejection();
    }

    private Requested<ConsumerHeartbeatResult> joining() {
        owned = PartitionSet.EMPTY;
        told = PartitionSet.EMPTY;
        return stage.ask(heartbeat(Heartbeat.JOIN, topics, regex, PartitionSet.EMPTY));
    }

    /** Sends a heartbeat, with the owned partitions if they have changed. */
    ConsumerHeartbeatResult beat() {
        ConsumerHeartbeatResult response =
                stage.ask(heartbeat(epoch, null, null, owned.equals(told) ? null : owned)).value();
        told = owned;
        took(response);
        return response;
    }

    /** Sends a heartbeat, but ignores the assignment in the response. */
    ConsumerHeartbeatResult stubbornBeat() {
        ConsumerHeartbeatResult response = stage.ask(heartbeat(epoch, null, null, null)).value();
        epoch = response.memberEpoch();
        return response;
    }

    ErrorCode rejectedBeat() {
        return stage.ask(heartbeat(epoch, null, null, owned)).rejection();
    }

    ErrorCode rejectedBeat(int saidEpoch, @Nullable PartitionSet saidOwned) {
        return stage.ask(heartbeat(saidEpoch, null, null, saidOwned)).rejection();
    }

    ConsumerHeartbeatResult beat(int saidEpoch, @Nullable PartitionSet saidOwned) {
        return stage.ask(heartbeat(saidEpoch, null, null, saidOwned)).value();
    }

    ConsumerHeartbeatResult resubscribe(String... names) {
        topics = List.of(names);
        ConsumerHeartbeatResult response = stage.ask(heartbeat(epoch, topics, null, owned)).value();
        told = owned;
        took(response);
        return response;
    }

    void leave() {
        stage.ask(heartbeat(Heartbeat.LEAVE, null, null, null)).value();
    }

    void leaveForAWhile() {
        stage.ask(heartbeat(Heartbeat.LEAVE_STATIC, null, null, null)).value();
    }

    private void took(ConsumerHeartbeatResult response) {
        epoch = response.memberEpoch();
        if (response.assignment() != null) {
            owned = response.assignment();
        }
    }

    private Heartbeat heartbeat(
            int saidEpoch,
            @Nullable List<String> names,
            @Nullable String expression,
            @Nullable PartitionSet saidOwned) {
        boolean isJoin = saidEpoch == Heartbeat.JOIN;
        return new Heartbeat(
                Stage.GROUP,
                memberId,
                saidEpoch,
                instanceId,
                null,
                isJoin ? rebalanceTimeoutMs : Heartbeat.UNCHANGED_MS,
                names,
                expression,
                isJoin ? assignor : null,
                saidOwned,
                clientId,
                "/127.0.0.1",
                true,
                isVisible);
    }

    int epoch() {
        return epoch;
    }

    PartitionSet owned() {
        return Objects.requireNonNull(owned);
    }

    String id() {
        return memberId;
    }
}
