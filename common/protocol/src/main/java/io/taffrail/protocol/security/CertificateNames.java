package io.taffrail.protocol.security;

import java.io.IOException;
import java.util.Map;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.jspecify.annotations.Nullable;

/** Maps a client certificate to a user with Kafka's {@code ssl.principal.mapping.rules}. */
public final class CertificateNames {

    private final SslPrincipalMapper rules;

    private CertificateNames(SslPrincipalMapper rules) {
        this.rules = rules;
    }

    /**
     * @param properties settings with Kafka's names
     * @throws IllegalArgumentException if the rules cannot be parsed
     */
    public static CertificateNames of(Map<String, String> properties) {
        return new CertificateNames(
                SslPrincipalMapper.fromRules(
                        properties.getOrDefault(
                                BrokerSecurityConfigs.SSL_PRINCIPAL_MAPPING_RULES_CONFIG,
                                BrokerSecurityConfigs.DEFAULT_SSL_PRINCIPAL_MAPPING_RULES)));
    }

    /**
     * Returns null if no rule matches.
     *
     * @param subject the certificate's subject in RFC 2253 format
     */
    public @Nullable String nameOf(String subject) {
        try {
            return rules.getName(subject);
        } catch (IOException e) {
            return null;
        }
    }
}
