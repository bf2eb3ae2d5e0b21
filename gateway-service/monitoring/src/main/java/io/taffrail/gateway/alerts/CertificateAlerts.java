package io.taffrail.gateway.alerts;

import io.taffrail.protocol.security.CertificateExpiry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Certificates that expire soon, as alerts. Deterministic, without I/O. */
public final class CertificateAlerts {

    private static final String TYPE = "certificate_expires";
    private static final long NOTICE_MS = Duration.ofDays(30).toMillis();
    private static final int LISTENERS_MAX = 5;

    private CertificateAlerts() {}

    /**
     * One alert for each certificate, however many listeners present it.
     *
     * @param expiries by a description of the listener
     * @param isComplete false if the certificates of some listeners are unknown
     */
    public static Observation of(
            Map<String, CertificateExpiry> expiries, boolean isComplete, long nowMs) {
        Map<CertificateExpiry, List<String>> listeners = new LinkedHashMap<>();
        new TreeMap<>(expiries)
                .forEach((listener, expiry) -> {
                    if (expiry.expiresMs() - nowMs < NOTICE_MS) {
                        listeners.computeIfAbsent(expiry, _ -> new ArrayList<>()).add(listener);
                    }
                });
        return new Observation(
                listeners.entrySet().stream()
                        .map(each -> alert(each.getKey(), each.getValue(), nowMs))
                        .toList(),
                alert -> isComplete || !alert.type().equals(TYPE));
    }

    private static Alert alert(CertificateExpiry expiry, List<String> listeners, long nowMs) {
        Instant end = Instant.ofEpochMilli(expiry.expiresMs());
        int more = listeners.size() - LISTENERS_MAX;
        return new Alert(
                "certificate/" + expiry.subject() + "/" + end,
                TYPE,
                Alert.WARNING,
                expiry.subject(),
                "The certificate of %s %s at %s"
                        .formatted(
                                expiry.subject(),
                                expiry.expiresMs() > nowMs ? "expires" : "expired",
                                end),
                "From that time, new connections fail to "
                        + String.join(", ", listeners.stream().limit(LISTENERS_MAX).toList())
                        + (more > 0 ? " and " + more + " more." : "."),
                "Replace its files, or run taffrail secure --renew. Nodes reload them without a restart.");
    }
}
