package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.group.classic.ClassicGroupWritten.WrittenMember;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member of a classic group. Its identity is immutable. Its protocols and pending requests are
 * changed only by {@link ClassicGroup}, which counts both.
 */
public final class ClassicMember {

    private final String id;
    private final @Nullable String instanceId;
    private final String clientId;
    private final String clientHost;

    private int sessionTimeoutMs;
    private int rebalanceTimeoutMs;
    private List<OfferedProtocol> protocols;
    private OpaqueBytes assignment = OpaqueBytes.EMPTY;

    /** It has not received a generation yet, so it cannot send heartbeats. */
    private boolean isNew;

    private @Nullable Reply<JoinResult> awaitedJoin;
    private @Nullable Reply<SyncResult> awaitedSync;

    private ClassicMember(
            String id,
            @Nullable String instanceId,
            String clientId,
            String clientHost,
            int sessionTimeoutMs,
            int rebalanceTimeoutMs,
            List<OfferedProtocol> protocols) {
        this.id = id;
        this.instanceId = instanceId;
        this.clientId = clientId;
        this.clientHost = clientHost;
        this.sessionTimeoutMs = sessionTimeoutMs;
        this.rebalanceTimeoutMs = rebalanceTimeoutMs;
        this.protocols = protocols;
    }

    static ClassicMember joining(String id, ClassicRequest.Join join) {
        var member =
                new ClassicMember(
                        id,
                        join.instanceId(),
                        join.clientId(),
                        join.clientHost(),
                        join.sessionTimeoutMs(),
                        join.rebalanceTimeoutMs(),
                        join.protocols());
        member.isNew = true;
        return member;
    }

    static ClassicMember written(WrittenMember written, @Nullable String protocolName) {
        return new ClassicMember(
                written.memberId(),
                written.instanceId(),
                written.clientId(),
                written.clientHost(),
                written.sessionTimeoutMs(),
                written.rebalanceTimeoutMs(),
                protocolName == null
                        ? List.of()
                        : List.of(new OfferedProtocol(protocolName, written.metadata())));
    }

    /** A copy of this member with another id, without the pending requests of the old one. */
    ClassicMember withId(String otherId) {
        var other =
                new ClassicMember(
                        otherId,
                        instanceId,
                        clientId,
                        clientHost,
                        sessionTimeoutMs,
                        rebalanceTimeoutMs,
                        protocols);
        other.assignment = assignment;
        return other;
    }

    WrittenMember toWritten(@Nullable String protocolName, OpaqueBytes itsAssignment) {
        return new WrittenMember(
                id,
                instanceId,
                clientId,
                clientHost,
                rebalanceTimeoutMs,
                sessionTimeoutMs,
                metadata(protocolName),
                itsAssignment);
    }

    boolean wasWrittenAs(WrittenMember written, @Nullable String protocolName) {
        return protocolName != null
                && offers(protocolName)
                && toWritten(protocolName, written.assignment()).equals(written);
    }

    public String id() {
        return id;
    }

    public @Nullable String instanceId() {
        return instanceId;
    }

    boolean isStatic() {
        return instanceId != null;
    }

    public String clientId() {
        return clientId;
    }

    public String clientHost() {
        return clientHost;
    }

    public int sessionTimeoutMs() {
        return sessionTimeoutMs;
    }

    public int rebalanceTimeoutMs() {
        return rebalanceTimeoutMs;
    }

    public List<OfferedProtocol> protocols() {
        return protocols;
    }

    boolean offers(String protocolName) {
        return protocols.stream().anyMatch(offered -> offered.name().equals(protocolName));
    }

    /** Empty if it does not support that protocol. */
    public OpaqueBytes metadata(@Nullable String protocolName) {
        return protocols.stream()
                .filter(offered -> offered.name().equals(protocolName))
                .map(OfferedProtocol::metadata)
                .findFirst()
                .orElse(OpaqueBytes.EMPTY);
    }

    public OpaqueBytes assignment() {
        return assignment;
    }

    boolean isNew() {
        return isNew;
    }

    boolean isAwaitingJoin() {
        return awaitedJoin != null;
    }

    boolean isAwaitingSync() {
        return awaitedSync != null;
    }

    void update(ClassicRequest.Join join) {
        sessionTimeoutMs = join.sessionTimeoutMs();
        rebalanceTimeoutMs = join.rebalanceTimeoutMs();
        protocols = join.protocols();
    }

    void offer(List<OfferedProtocol> offers) {
        protocols = offers;
    }

    void assign(OpaqueBytes given) {
        assignment = given;
    }

    void markKnown() {
        isNew = false;
    }

    void awaitJoin(Reply<JoinResult> reply) {
        awaitedJoin = reply;
    }

    void awaitSync(Reply<SyncResult> reply) {
        awaitedSync = reply;
    }

    /** Removes and returns the member's pending JoinGroup reply, or null. */
    @Nullable Reply<JoinResult> takeAwaitedJoin() {
        Reply<JoinResult> taken = awaitedJoin;
        awaitedJoin = null;
        return taken;
    }

    /** Removes and returns the member's pending SyncGroup reply, or null. */
    @Nullable Reply<SyncResult> takeAwaitedSync() {
        Reply<SyncResult> taken = awaitedSync;
        awaitedSync = null;
        return taken;
    }
}
