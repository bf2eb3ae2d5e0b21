package io.taffrail.controller.quorum;

import io.taffrail.controller.command.CommandCodec;
import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.CommandStamp;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.StampedCommand;
import io.taffrail.controller.decide.FeatureRules;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * An in-memory metadata log of a single controller, for tests and for the simulation, which
 * supplies its clock. Commands are applied one at a time on the caller's thread. Each is encoded
 * and decoded first, so that a command that could not be logged also fails here.
 */
public final class LocalMetadataLog implements MetadataLog {

    private static final CommandReply ALONE =
            Rejected.because(
                    ErrorCode.INVALID_REQUEST,
                    "an in-memory log always has exactly one controller");

    private final AppliedState state = new AppliedState();
    private final Clock clock;
    private final SplittableRandom random;
    private long lastIndex;
    private volatile boolean started;

    public LocalMetadataLog(Clock clock, long seed) {
        this.clock = clock;
        this.random = new SplittableRandom(seed);
    }

    @Override
    public void listen(Listener listener) {
        state.listen(listener);
    }

    @Override
    public void start() {
        started = true;
        state.replace(MetadataImage.EMPTY);
        state.lead(true);
    }

    @Override
    public MetadataImage image() {
        return state.image();
    }

    @Override
    public boolean isLeader() {
        return started;
    }

    @Override
    public int leaderId() {
        return started ? 0 : -1;
    }

    @Override
    public QuorumStatus quorum() {
        long lastIndex = state.image().appliedIndex();
        return new QuorumStatus(
                leaderId(),
                1,
                lastIndex,
                List.of(new QuorumStatus.Voter(0, "localhost", 0, lastIndex, 0)));
    }

    @Override
    public synchronized CompletableFuture<CommandReply> propose(
            ControllerCommand command, String principal) {
        Optional<Rejected> rejection = FeatureRules.rejection(state.image(), command);
        if (rejection.isPresent()) {
            return CompletableFuture.completedFuture(rejection.get());
        }
        var stamp = new CommandStamp(clock.nowMs(), random.nextLong(), principal);
        byte[] logged = CommandCodec.encode(new StampedCommand(stamp, command));
        lastIndex++;
        return CompletableFuture.completedFuture(
                state.apply(lastIndex, CommandCodec.decode(ByteBuffer.wrap(logged))));
    }

    @Override
    public CompletableFuture<CommandReply> changeVoters(VoterChange change, String principal) {
        return CompletableFuture.completedFuture(ALONE);
    }

    /** There is no other controller. */
    @Override
    public void resign() {}

    @Override
    public void close() {
        if (started) {
            started = false;
            state.lead(false);
        }
    }
}
