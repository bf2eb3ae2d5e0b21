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
                || update.level() < RulesLevels.RESIZING
                || update.level() <= log.image().featureLevel(RulesLevels.FEATURE)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return CompletableFuture.supplyAsync(
                () ->
                        log.quorum().voters().stream()
                                .filter(voter ->
                                        voter.id() != config.nodeId()
                                                && levelMax(config, voter) < update.level())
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

    private static int levelMax(QuorumConfig config, QuorumStatus.Voter voter) {
        try (var probe = new PeerProbe(List.of(LeadershipTransfer.peer(voter)), config.keys())) {
            return probe.levelMax(voter.id());
        } catch (IOException e) {
            return 0;
        }
    }
}
