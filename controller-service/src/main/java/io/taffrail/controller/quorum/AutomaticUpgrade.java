package io.taffrail.controller.quorum;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises stored metadata to the lowest level that brokers and gateways support. The raise is a
 * logged command like any other, because its rules migrate the metadata. It would stop the
 * controllers of older releases, so this controller stops instead while one of them runs.
 */
final class AutomaticUpgrade implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AutomaticUpgrade.class);
    private static final short LEVEL = RulesLevels.SUPPORTED.min();
    private static final long RETRY_MS = 1_000;

    /** A leader of this release has raised the level by then. */
    private static final int QUIET_ROUNDS = 10;

    private final QuorumConfig config;
    private final MetadataLog log;
    private final Consumer<Throwable> onBroken;
    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * @param onBroken stops this controller
     */
    AutomaticUpgrade(QuorumConfig config, MetadataLog log, Consumer<Throwable> onBroken) {
        this.config = config;
        this.log = log;
        this.onBroken = onBroken;
    }

    /** Whether the log has a cluster, and its level is too low. */
    boolean isDue() {
        return !log.image().clusterId().isEmpty() && !isRaised();
    }

    private boolean isRaised() {
        return log.image().rulesLevel() >= LEVEL;
    }

    /** Looks for older controllers until the log is known to have the level. */
    void watchVoters() {
        var roundsWithLeader = new AtomicInteger();
        repeat(
                () -> !isRaised(),
                () -> {
                    var _ = isSupportedByMajority();
                    if (isDue()
                            && log.leaderId() >= 0
                            && roundsWithLeader.incrementAndGet() == QUIET_ROUNDS) {
                        LOG.warn(
                                "this controller is not ready, because {}",
                                RulesLevels.describeTooLow(log.image()));
                    }
                },
                () -> {});
    }

    /**
     * Needs only a majority of the voters, so that a lost one does not keep the cluster down.
     *
     * @param submit logs a command although this controller is not active yet
     * @param onEnd called once the level is raised or the election is lost
     */
    void raise(
            BooleanSupplier isElected,
            Function<ControllerCommand, CompletableFuture<CommandReply>> submit,
            Runnable onEnd) {
        repeat(
                () -> isElected.getAsBoolean() && !isRaised(),
                () -> {
                    if (isSupportedByMajority()) {
                        propose(submit);
                    }
                },
                onEnd);
    }

    private void propose(Function<ControllerCommand, CompletableFuture<CommandReply>> submit) {
        short stored = log.image().rulesLevel();
        CommandReply reply =
                submit.apply(new UpdateFeature(RulesLevels.FEATURE, LEVEL, false)).join();
        if (reply instanceof Rejected rejected) {
            LOG.warn("the upgrade of the metadata is retried: {}", rejected.rejected().message());
        } else {
            LOG.warn(
                    "raised {} from level {} to {}: releases before 0.5.0 cannot join this cluster or open its data (docs/guides/upgrade.md)",
                    RulesLevels.FEATURE,
                    stored,
                    LEVEL);
        }
    }

    /** Also stops this controller if a voter does not support the level. */
    private boolean isSupportedByMajority() {
        List<QuorumStatus.Voter> voters = log.quorum().voters();
        int supporters = 0;
        for (QuorumStatus.Voter voter : voters) {
            Optional<Integer> max = UpgradeCheck.levelMax(config, voter);
            if (max.isPresent() && max.get() < LEVEL && !isRaised()) {
                close();
                onBroken.accept(
                        new UnreadableMetadata(
                                "controller %d runs a release before 0.5.0, which cannot be upgraded node by node: stop all nodes, and then start each with the new release. To keep the cluster running instead, start this node with its previous release (docs/guides/upgrade.md)"
                                        .formatted(voter.id())));
                return false;
            }
            supporters += max.filter(level -> level >= LEVEL).isPresent() ? 1 : 0;
        }
        return 2 * supporters > voters.size();
    }

    private void repeat(BooleanSupplier isNeeded, Runnable step, Runnable onEnd) {
        Runnable loop =
                () -> {
                    while (isNeeded.getAsBoolean()) {
                        step.run();
                        if (isNeeded.getAsBoolean() && isClosedWithin(RETRY_MS)) {
                            return;
                        }
                    }
                    onEnd.run();
                };
        Thread.ofPlatform().daemon().name("controller-upgrade").start(loop);
    }

    private boolean isClosedWithin(long timeoutMs) {
        try {
            return closed.await(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
