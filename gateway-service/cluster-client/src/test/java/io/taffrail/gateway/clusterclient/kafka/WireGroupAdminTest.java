package io.taffrail.gateway.clusterclient.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.metadata.MetadataImage;
import org.junit.jupiter.api.Test;

class WireGroupAdminTest {
    @Test
    void theGroupsAreUnknownBeforeTheFirstMetadata() {
        var requests = new NodeRequests(null, () -> null, () -> MetadataImage.EMPTY);

        assertThat(new WireGroupAdmin(requests).list().join())
                .isInstanceOf(CallResult.Failure.class);
    }
}
