package io.taffrail.controller.liveness;

import static io.taffrail.controller.liveness.AbsentGateways.EXPIRY_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.ControllerCommand.UnregisterNode;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class AbsentGatewaysTest {

    private final AbsentGateways absent = new AbsentGateways();
    private MetadataImage image = MetadataImage.EMPTY;

    private void register(int id, boolean isFenced) {
        long epoch = image.appliedIndex() + 1;
        var node =
                new NodeImage(
                        id,
                        NodeRole.of(id),
                        epoch,
                        new UUID(0, epoch),
                        List.of(),
                        null,
                        isFenced,
                        false,
                        List.of());
        image = image.evolve(new NodeRegistered(node), epoch);
    }

    @Test
    void aReplacedGatewayExpiresButABrokerDoesNot() {
        register(1, true);
        register(1000, true);
        register(1001, false);

        assertThat(absent.expired(image, 0)).isEmpty();
        assertThat(absent.expired(image, EXPIRY_MS - 1)).isEmpty();
        assertThat(absent.expired(image, EXPIRY_MS)).containsExactly(new UnregisterNode(1000));
    }

    @Test
    void theTimeStartsOnlyWhenAnotherGatewayServes() {
        register(1000, true);
        assertThat(absent.expired(image, 0)).isEmpty();
        assertThat(absent.expired(image, EXPIRY_MS)).isEmpty();

        register(1001, false);
        assertThat(absent.expired(image, 2 * EXPIRY_MS)).isEmpty();
        assertThat(absent.expired(image, 3 * EXPIRY_MS)).hasSize(1);
    }

    @Test
    void aNewRegistrationOrLeaderRestartsTheTime() {
        register(1000, true);
        register(1001, false);
        assertThat(absent.expired(image, 0)).isEmpty();

        register(1000, true);
        assertThat(absent.expired(image, EXPIRY_MS)).isEmpty();
        absent.begin();
        assertThat(absent.expired(image, 2 * EXPIRY_MS)).isEmpty();
    }
}
