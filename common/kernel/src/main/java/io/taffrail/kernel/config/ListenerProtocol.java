package io.taffrail.kernel.config;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** A listener's security protocol, with Kafka's names. */
public enum ListenerProtocol {
    PLAINTEXT(false, false),
    SSL(true, false),
    SASL_PLAINTEXT(false, true),
    SASL_SSL(true, true);

    private final boolean isEncrypted;
    private final boolean usesSasl;

    ListenerProtocol(boolean isEncrypted, boolean usesSasl) {
        this.isEncrypted = isEncrypted;
        this.usesSasl = usesSasl;
    }

    public boolean isEncrypted() {
        return isEncrypted;
    }

    /** Whether clients must first authenticate with SASL. */
    public boolean usesSasl() {
        return usesSasl;
    }

    public static Optional<ListenerProtocol> of(String name) {
        String wanted = name.strip().toUpperCase(Locale.ROOT);
        return Arrays.stream(values()).filter(each -> each.name().equals(wanted)).findFirst();
    }
}
