package io.taffrail.protocol.api;

import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.Api;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Readable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the connections on which clients ask an isolated node for a coordinator. Its response
 * would be outdated, and after an error, Kafka's clients ask the same idle connection again.
 */
public final class IsolationGuard {

    private static final Logger LOG = LoggerFactory.getLogger(IsolationGuard.class);

    private final BooleanSupplier hasLostControllers;
    private final Supplier<CompletableFuture<Boolean>> check;

    private final AtomicBoolean isChecking = new AtomicBoolean();
    private volatile boolean wasIsolated;

    public IsolationGuard(IsolationCheck check) {
        this(check::hasLostControllers, check::isIsolated);
    }

    IsolationGuard(BooleanSupplier hasLostControllers, Supplier<CompletableFuture<Boolean>> check) {
        this.hasLostControllers = hasLostControllers;
        this.check = check;
    }

    /**
     * @param whenIsolated handles the request instead, and closes the connection if the client
     *     should leave
     */
    public ApiHandler around(ApiHandler lookup, Consumer<Exchange> whenIsolated) {
        return new ApiHandler() {
            @Override
            public ApiRange range() {
                return lookup.range();
            }

            @Override
            public ApiMessage read(Api api, Readable in, short version) {
                return lookup.read(api, in, version);
            }

            @Override
            public void handle(Exchange exchange) {
                if (isIsolated()) {
                    whenIsolated.accept(exchange);
                } else {
                    lookup.handle(exchange);
                }
            }
        };
    }

    /** Uses the previous check, so that an outage of the controllers delays no request. */
    private boolean isIsolated() {
        if (!hasLostControllers.getAsBoolean()) {
            wasIsolated = false;
        } else if (isChecking.compareAndSet(false, true)) {
            check.get()
                    .whenComplete((result, failure) -> {
                        boolean isIsolated = failure == null && result;
                        if (isIsolated && !wasIsolated) {
                            LOG.warn(
                                    "this node is isolated from the cluster, and disconnects clients that look for a coordinator: restore its connections to the other nodes");
                        }
                        wasIsolated = isIsolated;
                        isChecking.set(false);
                    });
        }
        return wasIsolated;
    }
}
