package io.taffrail.controller.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.CommandCodec;
import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.decide.ClusterSize;
import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The timeout that the commands of one request share. */
class ProposerTest {

    private final List<CompletableFuture<CommandReply>> commits = new ArrayList<>();
    private final List<Runnable> timers = new ArrayList<>();
    private final Proposer request =
            new Proposer(log(), new ManualLoop(), Clock.system(), new ClusterSize(10)).forRequest();

    @Test
    void itEndsWithTheLastReply() {
        propose();
        propose();
        commits.getFirst().complete(new Accepted());
        assertThat(timers).hasSize(1);

        commits.getLast().complete(new Accepted());
        assertThat(timers).isEmpty();
    }

    @Test
    void itStillAppliesWhenTheFirstCommandCompletesBeforeTheNextIsProposed() {
        var first = propose();
        commits.getFirst().complete(new Accepted());
        var second = propose();
        var third = propose();

        timers.getFirst().run();

        assertThat(first.getNow(null)).isInstanceOf(Accepted.class);
        assertThat(second.getNow(null)).isInstanceOf(Rejected.class);
        assertThat(third.getNow(null)).isInstanceOf(Rejected.class);
    }

    private CompletableFuture<CommandReply> propose() {
        return request.propose(CommandCodec.NO_CHANGE, "User:test", 30_000);
    }

    private MetadataLog log() {
        return (MetadataLog)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {MetadataLog.class},
                        (_, method, _) ->
                                switch (method.getName()) {
                                    case "image" -> MetadataImage.EMPTY;
                                    case "isLeader" -> true;
                                    case "propose" -> {
                                        commits.add(new CompletableFuture<>());
                                        yield commits.getLast();
                                    }
                                    default ->
                                            throw new UnsupportedOperationException(
                                                    method.getName());
                                });
    }

    private final class ManualLoop implements Loop {

        @Override
        public boolean offer(Runnable task) {
            task.run();
            return true;
        }

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public Timer schedule(long delayMs, Runnable task) {
            timers.add(task);
            return () -> timers.remove(task);
        }

        @Override
        public void whenIdle(Runnable task) {
            task.run();
        }

        @Override
        public boolean isCurrent() {
            return true;
        }

        @Override
        public void close() {}
    }
}
