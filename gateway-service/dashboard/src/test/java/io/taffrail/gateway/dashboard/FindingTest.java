package io.taffrail.gateway.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.alerts.Alert;
import io.taffrail.gateway.alerts.CertificateAlerts;
import io.taffrail.protocol.security.CertificateExpiry;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FindingTest {

    @Test
    void theAlertOfACertificateIsUnchangedAsAFinding() {
        var expiries = Map.of("b1:9092", new CertificateExpiry("CN=kafka", 1_000));
        Alert alert = CertificateAlerts.of(expiries, true, 0).present().getFirst();

        assertThat(Finding.of(alert).toAlert()).isEqualTo(alert);
    }
}
