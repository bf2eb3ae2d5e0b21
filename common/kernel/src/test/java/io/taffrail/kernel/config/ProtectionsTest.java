package io.taffrail.kernel.config;

import static io.taffrail.kernel.config.Protections.AUTHENTICATION;
import static io.taffrail.kernel.config.Protections.AUTHORIZATION;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ProtectionsTest {

    private static final String BOTH = AUTHENTICATION + "," + AUTHORIZATION;

    private MetadataImage image = MetadataImage.EMPTY;

    @Test
    void aStoppedNodeWithoutAProtectionDoesNotLetOthersStartWithoutIt() {
        register(1, BOTH, false);
        register(2, "", true);

        assertThat(Protections.missing(image, 3, List.of(AUTHENTICATION)))
                .containsExactly(AUTHORIZATION);
    }

    @Test
    void duringARolloutOnlyTheNodesThatHadAProtectionNeedIt() {
        register(1, BOTH, true);
        register(2, AUTHENTICATION, false);

        assertThat(Protections.missing(image, 1, List.of(AUTHENTICATION)))
                .containsExactly(AUTHORIZATION);
        assertThat(Protections.missing(image, 2, List.of(AUTHENTICATION))).isEmpty();
    }

    private void register(int id, String protections, boolean isFenced) {
        var node =
                new NodeImage(
                        id,
                        NodeRole.of(id),
                        id,
                        new UUID(0, id),
                        List.of(),
                        null,
                        isFenced,
                        false,
                        List.of());
        image =
                image.evolve(new NodeRegistered(node), 2L * id)
                        .evolve(
                                new ConfigChanged(
                                        ClusterSettings.declaredBy(id),
                                        Protections.SETTING,
                                        protections),
                                2L * id + 1);
    }
}
