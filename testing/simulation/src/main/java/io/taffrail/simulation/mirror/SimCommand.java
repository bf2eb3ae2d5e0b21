package io.taffrail.simulation.mirror;

import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.runtime.Sleeper;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.simulation.backup.Site;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;

/** One process of the command line, with its threads. It can be killed before any request. */
final class SimCommand {

    final Connections source;
    final Connections target;
    final Run run;

    private int stepsLeft;

    /** Ends a thread as a kill does: no handler can send another request. */
    static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    /**
     * @param steps how many requests it sends before it is killed
     */
    SimCommand(
            Site site,
            Connections source,
            Connections target,
            Limits limits,
            Random random,
            int steps) {
        this.stepsLeft = steps;
        this.source = killable(source);
        this.target = killable(target);
        this.run = new Run(site.clock, killable(site.sleeper), random, limits);
    }

    void kill() {
        stepsLeft = -1;
    }

    boolean isKilled() {
        return stepsLeft < 0;
    }

    private void throwIfKilled() {
        if (isKilled()) {
            throw new Crash();
        }
    }

    private Connections killable(Connections sockets) {
        return new Connections() {
            @Override
            public List<NodeAddress> bootstrapServers() {
                return sockets.bootstrapServers();
            }

            @Override
            public ApiMessage send(NodeAddress node, ApiMessage request, short version)
                    throws IOException {
                stepsLeft--;
                throwIfKilled();
                return sockets.send(node, request, version);
            }
        };
    }

    private Sleeper killable(Sleeper threads) {
        return new Sleeper() {
            @Override
            public void sleep(long ms) {
                threads.sleep(ms);
                throwIfKilled();
            }

            @Override
            public void start(Runnable task) {
                threads.start(task);
            }

            @Override
            public void await(CompletableFuture<?> future, long timeoutMs) {
                threads.await(future, timeoutMs);
                throwIfKilled();
            }
        };
    }
}
