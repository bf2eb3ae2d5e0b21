package io.taffrail.gateway.webhook;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Resolves names on platform threads. A lookup is a native call, so a slow name server would
 * otherwise block the carriers of all virtual threads.
 */
public final class SystemResolver implements AllowList.Resolver {

    private static final int LOOKUPS_MAX = 256;
    private static final int TIMEOUT_S = 5;

    private final ExecutorService threads =
            new ThreadPoolExecutor(
                    0,
                    LOOKUPS_MAX,
                    TIMEOUT_S,
                    TimeUnit.SECONDS,
                    new SynchronousQueue<>(),
                    Thread.ofPlatform().name("webhook-dns").daemon().factory());

    @Override
    public List<InetAddress> resolve(String host) throws UnknownHostException {
        try {
            return threads.submit(() -> List.of(InetAddress.getAllByName(host)))
                    .get(TIMEOUT_S, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnknownHostException("the lookup of " + host + " was cancelled");
        } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
            throw new UnknownHostException(host + " could not be resolved: check the host name");
        }
    }
}
