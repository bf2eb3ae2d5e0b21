package io.taffrail.gateway.clusterclient;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Sees the requests of one type between a node's client and the in-memory network, on the sender's
 * thread.
 */
@FunctionalInterface
public interface Interceptor<T extends ApiMessage> {

    /**
     * @param onward sends the request, with any changes; not calling it drops the request
     */
    CompletableFuture<ApiMessage> send(T request, Supplier<CompletableFuture<ApiMessage>> onward);
}
