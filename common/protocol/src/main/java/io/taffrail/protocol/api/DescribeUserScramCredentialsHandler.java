package io.taffrail.protocol.api;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * DescribeUserScramCredentials 0 (KIP-554): the users that have a password, and their mechanisms.
 */
public final class DescribeUserScramCredentialsHandler implements ApiHandler {

    private final Supplier<MetadataImage> images;

    public DescribeUserScramCredentialsHandler(Supplier<MetadataImage> images) {
        this.images = images;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, 0, 0);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(DescribeUserScramCredentialsRequestData.class);
        exchange.respond(AccessDescriptions.users(request, images.get().access()));
    }
}
