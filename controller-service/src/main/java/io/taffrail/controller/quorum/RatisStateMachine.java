package io.taffrail.controller.quorum;

import io.taffrail.controller.command.CommandCodec;
import io.taffrail.controller.command.CommandReply;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.metadata.ImageCodec;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.io.CorruptedFileException;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/**
 * Applies the Ratis log to the state. Ratis calls all methods from its single updater thread,
 * except for the leadership notifications.
 *
 * <p>A snapshot is written to a temporary file, synced and renamed. A crash before the rename
 * leaves the previous snapshot and the log after it, which produce the same state.
 */
final class RatisStateMachine extends BaseStateMachine {

    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final AppliedState state;
    private final long resumedIndex;
    private final Supplier<String> clusterId;
    private final Consumer<Boolean> onLeadership;
    private final Consumer<RaftPeerId> onLeaderChanged;
    private final Consumer<Throwable> onBroken;
    private final Consumer<Throwable> onLogFailed;
    private final Runnable onNotVoter;
    private final Set<Integer> seenVoters;

    /**
     * @param resumedIndex the state already includes the entries up to this one, and must not go
     *     back; -1 at startup
     * @param onBroken called if a command could not be applied; the node must stop, because its
     *     state no longer matches the log
     * @param onLogFailed called if the log could not be written; it accepts no entries afterwards
     * @param onNotVoter called if Ratis has closed the log, because an election found that this
     *     controller is not a voter
     * @param seenVoters receives the voters of every configuration that is applied
     */
    RatisStateMachine(
            AppliedState state,
            long resumedIndex,
            Supplier<String> clusterId,
            Consumer<Boolean> onLeadership,
            Consumer<RaftPeerId> onLeaderChanged,
            Consumer<Throwable> onBroken,
            Consumer<Throwable> onLogFailed,
            Runnable onNotVoter,
            Set<Integer> seenVoters) {
        this.state = state;
        this.resumedIndex = resumedIndex;
        this.clusterId = clusterId;
        this.onLeadership = onLeadership;
        this.onLeaderChanged = onLeaderChanged;
        this.onBroken = onBroken;
        this.onLogFailed = onLogFailed;
        this.onNotVoter = onNotVoter;
        this.seenVoters = seenVoters;
    }

    /** A reply to a caller in this process, which needs no serialization. */
    record ReplyMessage(CommandReply reply) implements Message {
        @Override
        public ByteString getContent() {
            return ByteString.EMPTY;
        }
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage raftStorage)
            throws IOException {
        getLifeCycle()
                .startAndTransition(() -> {
                    super.initialize(server, groupId, raftStorage);
                    storage.init(raftStorage);
                    load(storage.getLatestSnapshot());
                });
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto voters) {
        // A change passes through a configuration with both the old and the new voters.
        Stream.concat(voters.getPeersList().stream(), voters.getOldPeersList().stream())
                .forEach(peer -> seenVoters.add(RatisNames.id(RaftPeerId.valueOf(peer.getId()))));
    }

    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        load(storage.loadLatestSnapshot());
        if (getLifeCycleState() == LifeCycle.State.PAUSED) {
            getLifeCycle().transition(LifeCycle.State.STARTING);
            getLifeCycle().transition(LifeCycle.State.RUNNING);
        }
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        if (entry.getIndex() <= resumedIndex) {
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(Message.EMPTY);
        }
        try {
            ByteBuffer bytes = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
            CommandReply reply = state.apply(entry.getIndex(), CommandCodec.decode(bytes));
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(new ReplyMessage(reply));
        } catch (RuntimeException broken) {
            onBroken.accept(broken);
            throw broken;
        }
    }

    /**
     * The queries are {@link PeerProbe#clusterId}, which is empty, and {@link PeerProbe#levelMax}.
     */
    @Override
    public CompletableFuture<Message> queryStale(Message request, long minIndex) {
        return CompletableFuture.completedFuture(
                Message.valueOf(
                        request.getContent().isEmpty()
                                ? clusterId.get()
                                : Short.toString(RulesLevels.SUPPORTED.max())));
    }

    @Override
    public long takeSnapshot() throws IOException {
        TermIndex last = getLastAppliedTermIndex();
        if (last.getIndex() < Math.max(0, resumedIndex)) {
            return RaftLog.INVALID_LOG_INDEX;
        }
        File file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
        write(file.toPath(), ImageCodec.encode(state.image().atIndex(last.getIndex())));
        MD5Hash hash = md5Of(file.toPath());
        MD5FileUtil.saveMD5File(file, hash);
        storage.updateLatestSnapshot(
                new SingleFileSnapshotInfo(new FileInfo(file.toPath(), hash), last));
        return last.getIndex();
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
        onLeaderChanged.accept(leader);
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto failed) {
        onLogFailed.accept(cause);
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean isWholeServer) {
        if (!isWholeServer) {
            onNotVoter.run();
        }
    }

    @Override
    public void notifyLeaderReady() {
        onLeadership.accept(true);
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        onLeadership.accept(false);
    }

    private void load(@Nullable SingleFileSnapshotInfo snapshot) throws IOException {
        if (snapshot == null) {
            if (resumedIndex < 0) {
                state.replace(MetadataImage.EMPTY);
            }
            return;
        }
        Path path = snapshot.getFile().getPath();
        MD5Hash saved = snapshot.getFile().getFileDigest();
        // Ratis' verifySavedMD5 would only compare the saved digest with the file that it was read
        // from.
        if (saved != null && !saved.equals(md5Of(path))) {
            throw new CorruptedFileException(
                    path.toFile(), "its MD5 does not match the stored checksum");
        }
        MetadataImage image = ImageCodec.decodeImage(ByteBuffer.wrap(Files.readAllBytes(path)));
        setLastAppliedTermIndex(snapshot.getTermIndex());
        if (snapshot.getIndex() > resumedIndex) {
            state.replace(image);
        }
    }

    /** Replaces the file atomically and durably. */
    static void write(Path path, byte[] bytes) throws IOException {
        Path temporary = path.resolveSibling(path.getFileName() + ".new");
        try (var channel =
                FileChannel.open(
                        temporary,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.TRUNCATE_EXISTING)) {
            var rest = ByteBuffer.wrap(bytes);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
            channel.force(true);
        } catch (IOException e) {
            // On a full disk, the partial file has taken the last free space.
            Files.deleteIfExists(temporary);
            throw e;
        }
        Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
        Disk.real().syncDirectory(path.toAbsolutePath().resolveSibling(""));
    }

    /** Ratis would map the file, which FUSE with {@code direct_io} does not allow. */
    private static MD5Hash md5Of(Path file) throws IOException {
        try (var in = new DigestInputStream(Files.newInputStream(file), MD5FileUtil.newMD5())) {
            in.transferTo(OutputStream.nullOutputStream());
            return MD5Hash.newInstance(in.getMessageDigest().digest());
        }
    }
}
