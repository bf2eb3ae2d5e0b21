package io.taffrail.protocol.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.protocol.client.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ControllerRotationTest {

    @Test
    void theControllerThatFailedIsNotTriedNextAfterAnotherHasJoined() {
        var joined = new ArrayList<>(List.of(new NodeAddress("a", 1), new NodeAddress("b", 1)));
        var growing = new ControllerRotation(joined, _ -> {});
        for (int i = 0; i < 2; i++) {
            growing.advance();
            growing.begin();
        }
        joined.add(new NodeAddress("c", 1));

        growing.begin();
        assertThat(growing.current().host()).isEqualTo("a");
        growing.advance();
        growing.begin();
        assertThat(growing.current().host()).isEqualTo("b");
    }
}
