package io.taffrail.connect.worker;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collection;
import java.util.List;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.health.ConnectClusterState;
import org.apache.kafka.connect.health.ConnectorHealth;
import org.junit.jupiter.api.Test;

class RunningWorkerTest {

    private static final class OtherVersion implements ConnectClusterState {
        @Override
        public Collection<String> connectors() {
            return List.of();
        }

        @Override
        public ConnectorHealth connectorHealth(String name) {
            throw new UnsupportedOperationException();
        }
    }

    @Test
    void aWorkerWithoutThePrivateFieldsIsRejectedWhenTheExtensionStarts() {
        assertThatThrownBy(() -> RunningWorker.attach(new OtherVersion()))
                .isInstanceOf(ConnectException.class)
                .hasMessageContainingAll("herder", "Use the worker of `taffrail connect`");
    }
}
