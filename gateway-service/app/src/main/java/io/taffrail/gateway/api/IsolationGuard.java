package io.taffrail.gateway.api;

import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.Api;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Readable;

/**
 * Closes the connections on which clients ask an isolated gateway for a coordinator. Its response
 * would be outdated, and after an error, Kafka's clients ask the same idle connection again.
 */
final class IsolationGuard {

    private final BooleanSupplier hasLostControllers;
    private final BooleanSupplier check;
    private final Executor executor;
    private final AtomicBoolean isChecking = new AtomicBoolean();
    private volatile boolean wasIsolated;

    /**
     * @param check whether the gateway is isolated; blocks, and therefore runs on the executor
     */
    IsolationGuard(BooleanSupplier hasLostControllers, BooleanSupplier check, Executor executor) {
        this.hasLostControllers = hasLostControllers;
        this.check = check;
        this.executor = executor;
    }

    ApiHandler around(ApiHandler lookup) {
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
                    exchange.closeConnection(
                            "this gateway is isolated from the cluster, so the client must ask another node");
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
            executor.execute(() -> {
                try {
                    wasIsolated = check.getAsBoolean();
                } finally {
                    isChecking.set(false);
                }
            });
        }
        return wasIsolated;
    }
}
