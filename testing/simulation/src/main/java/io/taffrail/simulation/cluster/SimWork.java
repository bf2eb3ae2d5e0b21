package io.taffrail.simulation.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Events in place of a pool of threads. Each job runs after a random delay, so in any order. */
final class SimWork implements Executor {

    private final SimProcess process;
    private final Random random;
    private final LongSupplier delayNsMax;
    private final List<Runnable> jobs = new ArrayList<>();

    SimWork(SimProcess process, Random random, LongSupplier delayNsMax) {
        this.process = process;
        this.random = random;
        this.delayNsMax = delayNsMax;
    }

    @Override
    public void execute(Runnable job) {
        jobs.add(job);
        process.after(
                1 + random.nextLong(delayNsMax.getAsLong()),
                () -> {
                    if (jobs.remove(job)) {
                        job.run();
                    }
                });
    }

    /** What a thread that waits for the pool would observe. */
    void runAll() {
        while (!jobs.isEmpty()) {
            jobs.removeFirst().run();
        }
    }
}
