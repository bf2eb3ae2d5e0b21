package io.taffrail.kernel.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IdleTasksTest {
    @Test
    void aTaskDoesNotWaitForAllIdleTasksAndTheyKeepTheirOrder() {
        var done = new CompletableFuture<Void>();
        var loop = new ThreadLoop("test", 10, Clock.system(), done::completeExceptionally);
        var ran = new ArrayList<Integer>();
        var ranBeforeTask = new CompletableFuture<Integer>();
        loop.execute(() -> {
            loop.whenIdle(() -> loop.execute(() -> ranBeforeTask.complete(ran.size())));
            IntStream.range(0, 2000).forEach(i -> loop.whenIdle(() -> ran.add(i)));
            loop.whenIdle(() -> done.complete(null));
        });
        done.join();

        assertThat(ranBeforeTask.join()).isLessThan(100);
        assertThat(ran).hasSize(2000).isSorted();
        loop.close();
    }
}
