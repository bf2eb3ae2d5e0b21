package io.taffrail.controller.quorum;

import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.RulesLevels;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A controller stops when its log reaches a level that it does not support, so all voters are
 * queried first.
 */
final class UpgradeCheck {

    private UpgradeCheck() {}

    static CompletableFuture<Optional<Rejected>> rejection(
            QuorumConfig config, MetadataLog log, ControllerCommand command) {
        if (config.isAlone()
                || !(command instanceof UpdateFeature update)
                || update.level() <= log.image().rulesLevel()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return CompletableFuture.supplyAsync(
                () ->
                        log.quorum().voters().stream()
                                .filter(voter -> levelMax(config, voter).orElse(0) < update.level())
                                .findFirst()
                                .map(voter ->
                                        Rejected.because(
                                                ErrorCode.INVALID_UPDATE_VERSION,
                                                "controller %d is down or does not support %s %d: start it with the new version, or remove it",
                                                voter.id(),
                                                RulesLevels.FEATURE,
                                                update.level())),
                task -> Thread.ofPlatform().daemon().name("upgrade-check").start(task));
    }

    /** As {@link PeerProbe#levelMax}. Blocks. */
    static Optional<Integer> levelMax(QuorumConfig config, QuorumStatus.Voter voter) {
        if (voter.id() == config.nodeId()) {
            return Optional.of((int) RulesLevels.SUPPORTED.max());
        }
        try (var probe = new PeerProbe(List.of(LeadershipTransfer.peer(voter)), config.keys())) {
            return probe.levelMax(voter.id());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
