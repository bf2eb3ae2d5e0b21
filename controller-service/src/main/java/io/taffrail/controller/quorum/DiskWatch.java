package io.taffrail.controller.quorum;

import static io.taffrail.kernel.disk.DiskReserve.CONTROLLER_HEADROOM_BYTES;

import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.disk.DiskReserve;
import io.taffrail.kernel.disk.DiskReserve.Share;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a controller alive on a full disk. Ratis writes its own files and never retries a write, so
 * this thread releases the disk reserve before Ratis runs out of space. If a write fails anyway, it
 * closes the Raft server, and reopens it when there is space.
 */
final class DiskWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
    private static final long CHECK_MS = 250;

    /** A candidate that cannot store its term ends its election, and starts no other. */
    private static final int CHECKS_WITHOUT_LEADER_MAX = 20;

    interface Server {
        boolean hasLeader();

        void suspend();

        void resume() throws IOException;
    }

    private final Path directory;
    private final DiskReserve reserve;
    private final Server server;
    private final Consumer<Throwable> onBroken;
    private final Thread thread =
            Thread.ofPlatform().name("controller-disk").daemon().unstarted(this::run);
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean hasWriteFailed;
    private boolean wasFull;
    private int checksWithoutLeader;

    DiskWatch(Path directory, DiskReserve reserve, Server server, Consumer<Throwable> onBroken) {
        this.directory = directory;
        this.reserve = reserve;
        this.server = server;
        this.onBroken = onBroken;
    }

    void start() {
        thread.start();
    }

    /** Returns whether a lack of space caused the failure, in which case it is handled here. */
    boolean handles(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof IOException io && DiskFullException.isLackOfSpace(io)) {
                hasWriteFailed = true;
            }
        }
        return hasWriteFailed;
    }

    private void run() {
        try {
            do {
                boolean isFull = isFull();
                checksWithoutLeader = server.hasLeader() ? 0 : checksWithoutLeader + 1;
                wasFull = isFull || wasFull && !server.hasLeader();
                if (hasWriteFailed || wasFull && checksWithoutLeader > CHECKS_WITHOUT_LEADER_MAX) {
                    reopen();
                }
            } while (pause());
        } catch (IOException | InterruptedException | RuntimeException e) {
            onBroken.accept(e);
        }
    }

    private boolean pause() throws InterruptedException {
        return !closed.await(CHECK_MS, TimeUnit.MILLISECONDS);
    }

    private boolean isFull() {
        try {
            boolean isFull = false;
            while (Disk.real().usableBytes(directory) < CONTROLLER_HEADROOM_BYTES) {
                isFull = true;
                if (!reserve.release(Share.HALF)) {
                    break;
                }
            }
            reserve.refill();
            return isFull;
        } catch (IOException e) {
            // The log reports a failed disk at its next write.
            LOG.debug("cannot maintain the reserve of {}", directory, e);
            return false;
        }
    }

    private void reopen() throws IOException, InterruptedException {
        LOG.error(
                "the disk of {} is full: this controller is suspended until {} bytes and some inodes are free",
                directory,
                CONTROLLER_HEADROOM_BYTES);
        server.suspend();
        while (!reserve.makeRoom(CONTROLLER_HEADROOM_BYTES, Share.ALL)) {
            if (!pause()) {
                return;
            }
        }
        hasWriteFailed = false;
        wasFull = false;
        checksWithoutLeader = 0;
        try {
            server.resume();
            LOG.warn("the disk of {} has free space again: this controller resumes", directory);
        } catch (IOException | RuntimeException e) {
            if (!handles(e)) {
                throw e;
            }
        }
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
