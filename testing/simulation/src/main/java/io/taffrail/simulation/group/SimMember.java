package io.taffrail.simulation.group;

import io.taffrail.gateway.clusterclient.GatewayIncarnation;
import io.taffrail.gateway.clusterclient.GroupMember;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.simulation.cluster.SimLoop;
import io.taffrail.simulation.cluster.SimNetwork;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimScheduler;
import io.taffrail.simulation.cluster.Violation;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The gateway's own KIP-848 member, as used by sockets and streams. */
final class SimMember implements SimConsumer, GroupMember.Listener {

    static final String GROUP = "g";

    private final @Nullable GatewayIncarnation home;
    private final SimProcess process;
    private final GroupMember member;
    private final SimConsumption reading;
    private MetadataImage image = MetadataImage.EMPTY;

    /**
     * @param home the gateway incarnation that hosts the stream, or null for a standalone client
     */
    SimMember(
            int address,
            @Nullable GatewayIncarnation home,
            SimScheduler scheduler,
            SimNetwork network,
            Function<Integer, @Nullable SimGroupGateway> gateways,
            Random random,
            GroupChecker checker) {
        this.home = home;
        this.process = new SimProcess(scheduler);
        var calls =
                new SimGroupCalls(
                        address,
                        home == null ? "member" : home.clientId(),
                        process,
                        scheduler,
                        network,
                        () -> image,
                        gateways);
        this.member =
                new GroupMember(
                        calls,
                        new SimLoop(process, 10_000),
                        GROUP,
                        "member-" + address,
                        List.of(SimOwnership.ORDERS),
                        this);
        this.reading =
                new SimConsumption(calls, process, random, checker, member::id, member::epoch);
    }

    @Override
    public void onMetadata(MetadataImage next) {
        process.run(() -> image = next);
    }

    @Override
    public void start() {
        member.start();
        reading.start();
    }

    @Override
    public boolean runsOn(GatewayIncarnation incarnation) {
        return incarnation.equals(home);
    }

    @Override
    public SimProcess process() {
        return process;
    }

    @Override
    public Set<TopicPartition> owned() {
        return reading.owned();
    }

    @Override
    public void leave() {
        reading.revoke(reading.owned()).thenRun(() -> member.leave().thenRun(process::kill));
    }

    @Override
    public void onAssigned(Set<TopicPartition> partitions) {
        reading.assign(partitions);
    }

    @Override
    public CompletableFuture<?> onRevoked(Set<TopicPartition> partitions) {
        return reading.revoke(partitions);
    }

    @Override
    public void onLost(Set<TopicPartition> partitions) {
        reading.lose(partitions);
    }

    @Override
    public void onFailed(Rejection why) {
        throw new Violation("%s cannot be a member: %s", member.id(), why);
    }

    @Override
    public String toString() {
        return member.id() + " " + (process.isAlive() ? reading.owned() : "dead");
    }
}
