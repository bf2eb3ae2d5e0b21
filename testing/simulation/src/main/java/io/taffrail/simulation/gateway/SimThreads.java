package io.taffrail.simulation.gateway;

import io.taffrail.kernel.runtime.Sleeper;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimScheduler;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Runs blocking code in virtual time. Exactly one thread runs at any moment, and the scheduler
 * decides which, so a seed still gives the same run.
 */
public final class SimThreads implements AutoCloseable {
    private final SimScheduler scheduler;
    private final Semaphore yielded = new Semaphore(0);
    private final Set<Semaphore> blocked = new LinkedHashSet<>();
    private @Nullable Semaphore running;
    private boolean isClosed;

    /** Unwinds the threads that are still blocked at the end of a run. */
    private static final class Closed extends Error {
        private static final long serialVersionUID = 1L;
    }

    public SimThreads(SimScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Returns threads that pause and exit with the process. */
    public Sleeper of(SimProcess process) {
        return new Sleeper() {
            @Override
            public void start(Runnable task) {
                process.after(0, () -> begin(task));
            }

            @Override
            public void sleep(long ms) {
                await(new CompletableFuture<>(), ms);
            }

            @Override
            public void await(CompletableFuture<?> future, long timeoutMs) {
                var over = new CompletableFuture<Void>();
                future.whenComplete((_, _) -> over.complete(null));
                process.after(timeoutMs * SimDeployment.MS, () -> over.complete(null));
                block(process, over);
            }
        };
    }

    /** Wraps the future so that {@code join} waits in virtual time, also on dependent futures. */
    <T> CompletableFuture<T> joinable(SimProcess process, CompletableFuture<T> future) {
        var result = new Joinable<T>(process);
        future.thenAccept(result::complete);
        return result;
    }

    private final class Joinable<T> extends CompletableFuture<T> {
        private final SimProcess process;

        Joinable(SimProcess process) {
            this.process = process;
        }

        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new Joinable<>(process);
        }

        @Override
        public T join() {
            block(process, this);
            return super.join();
        }
    }

    private void begin(Runnable task) {
        var turn = new Semaphore(0);
        Thread.ofVirtual()
                .start(() -> {
                    turn.acquireUninterruptibly();
                    try {
                        task.run();
                    } catch (Closed e) {
                        // The run is over.
                    } catch (RuntimeException | Error e) {
                        scheduler.fail(new AssertionError("a thread failed: " + e, e));
                    } finally {
                        yielded.release();
                    }
                });
        resume(turn);
    }

    private void resume(Semaphore turn) {
        blocked.remove(turn);
        running = turn;
        turn.release();
        yielded.acquireUninterruptibly();
        running = null;
    }

    private void block(SimProcess process, CompletableFuture<?> until) {
        Semaphore turn =
                Objects.requireNonNull(running, "the scheduler's own thread must not block");
        if (!isClosed && !until.isDone()) {
            blocked.add(turn);
            until.whenComplete((_, _) -> process.after(0, () -> resume(turn)));
            yielded.release();
            turn.acquireUninterruptibly();
        }
        if (isClosed) {
            throw new Closed();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        List.copyOf(blocked).forEach(this::resume);
    }
}
