package io.taffrail.protocol.api;

import io.taffrail.kernel.access.HostRange;
import io.taffrail.kernel.access.QuotaEntity;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the host names in quota requests. The metadata holds addresses only, so that every node
 * enforces a quota for the same address.
 */
public final class QuotaHosts {

    private QuotaHosts() {}

    /** The entity with its host name replaced by the first address; unchanged if there is none. */
    public static CompletableFuture<QuotaEntity> resolved(QuotaEntity entity) {
        String host = entity.ip();
        return host == null
                ? CompletableFuture.completedFuture(entity)
                : address(host)
                        .thenApply(ip -> new QuotaEntity(entity.user(), entity.clientId(), ip));
    }

    static boolean isHostName(@Nullable String name) {
        return name != null && !name.equals(QuotaEntity.DEFAULT) && !HostRange.isAddress(name);
    }

    static CompletableFuture<String> address(String host) {
        // A lookup blocks, and handlers run on event loops.
        return isHostName(host)
                ? CompletableFuture.supplyAsync(() -> lookUp(host), Thread::startVirtualThread)
                : CompletableFuture.completedFuture(host);
    }

    private static String lookUp(String host) {
        try {
            return InetAddress.getAllByName(host)[0].getHostAddress();
        } catch (UnknownHostException e) {
            return host;
        }
    }
}
