package io.taffrail.protocol.client;

import io.taffrail.kernel.runtime.ThreadCounts;

/**
 * Limits for connections to other nodes.
 *
 * @param clientId the client id that the peer sees in its logs
 * @param ioThreads the number of event loops for the connections that carry records
 * @param connectTimeoutMs the timeout of a connection attempt
 * @param requestTimeoutMs the timeout of a request; it also closes the connection, because
 *     responses arrive in order
 * @param responseBytesMax the maximum size of a response
 * @param inFlightMax the maximum number of requests in flight per connection; additional ones fail
 */
public record ClientConfig(
        String clientId,
        int ioThreads,
        int connectTimeoutMs,
        long requestTimeoutMs,
        int responseBytesMax,
        int inFlightMax) {

    public static ClientConfig named(String clientId) {
        return new ClientConfig(
                clientId,
                ThreadCounts.OF_PROCESS.partitionLoops(),
                2_000,
                30_000,
                128 * 1024 * 1024,
                1_024);
    }

    public ClientConfig withInFlightMax(int requests) {
        return new ClientConfig(
                clientId,
                ioThreads,
                connectTimeoutMs,
                requestTimeoutMs,
                responseBytesMax,
                requests);
    }
}
