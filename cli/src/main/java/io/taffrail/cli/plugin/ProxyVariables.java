package io.taffrail.cli.plugin;

import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The proxy that {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY} select. */
record ProxyVariables(Map<String, String> environment) {

    Optional<URI> proxyFor(String scheme, String host) {
        String name = scheme.toUpperCase(Locale.ROOT) + "_PROXY";
        String proxy = variable(name);
        if (proxy.isEmpty() || isExempt(host.toLowerCase(Locale.ROOT))) {
            return Optional.empty();
        }
        return Optional.of(HttpUrls.parse(proxy.contains("://") ? proxy : "http://" + proxy, name));
    }

    private boolean isExempt(String host) {
        return Stream.of(variable("NO_PROXY").toLowerCase(Locale.ROOT).split("[,\\s]+"))
                .map(each -> each.replaceFirst("^\\*?\\.", ""))
                .anyMatch(each -> each.equals("*") || ("." + host).endsWith("." + each));
    }

    /** The lowercase name has precedence, as in curl. */
    private String variable(String name) {
        String lowercase = environment.getOrDefault(name.toLowerCase(Locale.ROOT), "");
        return (lowercase.isBlank() ? environment.getOrDefault(name, "") : lowercase).strip();
    }
}
