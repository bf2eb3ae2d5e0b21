package io.taffrail.gateway.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.protocol.security.CertificateExpiry;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CertificateAlertsTest {

    private static final long DAY_MS = 86_400_000;
    private static final CertificateExpiry SHARED = new CertificateExpiry("CN=kafka", 40 * DAY_MS);
    private static final Map<String, CertificateExpiry> LISTENERS =
            Map.of(
                    "b1:9092",
                    SHARED,
                    "b2:9092",
                    SHARED,
                    "c1:9093",
                    new CertificateExpiry("CN=c1", 90 * DAY_MS));

    @Test
    void aCertificateIsReportedOnceFromThirtyDaysBeforeItExpires() {
        assertThat(CertificateAlerts.of(LISTENERS, true, 10 * DAY_MS).present()).isEmpty();
        assertThat(CertificateAlerts.of(LISTENERS, true, 10 * DAY_MS + 1).present())
                .singleElement()
                .satisfies(alert -> {
                    assertThat(alert.summary())
                            .isEqualTo(
                                    "The certificate of CN=kafka expires at 1970-02-10T00:00:00Z");
                    assertThat(alert.effect()).endsWith("b1:9092, b2:9092.");
                });
        assertThat(
                        CertificateAlerts.of(LISTENERS, true, 41 * DAY_MS)
                                .present()
                                .getFirst()
                                .summary())
                .contains("expired at");
    }

    @Test
    void anAlertDoesNotResolveWhileACertificateIsUnknown() {
        Alert alert = CertificateAlerts.of(LISTENERS, true, 20 * DAY_MS).present().getFirst();
        assertThat(CertificateAlerts.of(Map.of(), false, 20 * DAY_MS).isMeasured().test(alert))
                .isFalse();
        assertThat(CertificateAlerts.of(Map.of(), true, 20 * DAY_MS).isMeasured().test(alert))
                .isTrue();
    }
}
