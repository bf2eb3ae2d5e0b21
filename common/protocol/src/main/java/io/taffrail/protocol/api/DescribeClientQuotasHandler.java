package io.taffrail.protocol.api;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.protocol.ApiKeys;

/** DescribeClientQuotas 0–1 (KIP-546). */
public final class DescribeClientQuotasHandler implements ApiHandler {

    private final Supplier<MetadataImage> images;

    public DescribeClientQuotasHandler(Supplier<MetadataImage> images) {
        this.images = images;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.DESCRIBE_CLIENT_QUOTAS, 0, 1);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(DescribeClientQuotasRequestData.class);
        ComponentData host =
                request.components().stream()
                        .filter(each ->
                                each.entityType().equals(QuotaMessages.IP)
                                        && QuotaHosts.isHostName(each.match()))
                        .findFirst()
                        .orElse(null);
        CompletableFuture<?> resolved =
                host == null
                        ? CompletableFuture.completedFuture(null)
                        : QuotaHosts.address(host.match()).thenAccept(host::setMatch);
        resolved.thenRun(
                () -> exchange.respond(AccessDescriptions.quotas(request, images.get().access())));
    }
}
