package io.taffrail.cli.secure;

import io.taffrail.certificate.NodeCertificate;
import io.taffrail.cli.command.CommandFailure;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The host names that a certificate must contain, because clients verify the name that they
 * connected to.
 */
final class HostNames {

    private static final String NAME = "[A-Za-z0-9]([A-Za-z0-9._-]{0,251}[A-Za-z0-9])?";

    private HostNames() {}

    /**
     * @param given the user's names, which come first
     * @throws CommandFailure for a value that is neither a host name nor an address
     */
    static List<String> of(List<String> given) {
        Set<String> names = new LinkedHashSet<>(checked(given));
        names.addAll(List.of("localhost", "127.0.0.1", "::1"));
        try {
            String own = InetAddress.getLocalHost().getHostName();
            if (own.matches(NAME)) {
                names.add(own);
            }
        } catch (UnknownHostException e) {
            // This machine's name does not resolve. The other names remain.
        }
        return List.copyOf(names);
    }

    static List<String> checked(List<String> given) {
        for (String name : given) {
            if (!NodeCertificate.isAddress(name) && !name.matches(NAME)) {
                throw new CommandFailure(
                        "--host '%s' is not a host name or IP address. Omit the scheme and port."
                                .formatted(name));
            }
        }
        return given;
    }
}
