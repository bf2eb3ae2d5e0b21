package io.taffrail.gateway.webhook;

import io.taffrail.kernel.access.HostRange;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The URLs and addresses that the operator allows as webhook targets. Deterministic, without I/O.
 */
public final class AllowList {

    public static final String SETTING = "taffrail.gateway.webhook-targets";

    private static final int URL_LENGTH_MAX = 2_048;
    private static final int PORT_MAX = 65_535;
    private static final int ANY_PORT = 0;
    private static final Pattern ORIGIN =
            Pattern.compile(
                    "(https?)://(\\*|(?:\\*\\.)?[a-z0-9._-]+|\\[[0-9a-f:.]+])(?::(\\*|[1-9]\\d{0,4}))?/?");

    /** {@link URI} does not parse a host with an underscore, which a Compose service can have. */
    private static final Pattern UNDERSCORE_AUTHORITY =
            Pattern.compile("(?=.*_)([\\w.-]+)(?::([1-9]\\d{0,4}))?");

    /** Unspecified, private, shared, loopback, link-local, reserved and multicast addresses. */
    private static final List<String> INTERNAL_IPV4 =
            List.of(
                    "0.0.0.0/8",
                    "10.0.0.0/8",
                    "100.64.0.0/10",
                    "127.0.0.0/8",
                    "169.254.0.0/16",
                    "172.16.0.0/12",
                    "192.0.0.0/24",
                    "192.168.0.0/16",
                    "198.18.0.0/15",
                    "224.0.0.0/3");

    /** Finds the addresses of a host name or a literal address. */
    @FunctionalInterface
    public interface Resolver {
        List<InetAddress> resolve(String host) throws UnknownHostException;
    }

    /** The host has an address that is not allowed. */
    public static final class BlockedAddress extends UnknownHostException {
        private static final long serialVersionUID = 1L;

        BlockedAddress(String message) {
            super(message);
        }
    }

    private record Origin(String scheme, String host, int port) {

        boolean hasPort(int other) {
            return port == ANY_PORT || port == other;
        }

        boolean matches(Origin url) {
            return scheme.equals(url.scheme)
                    && hasPort(url.port)
                    && (host.startsWith("*")
                            ? url.host.endsWith(host.substring(1))
                            : host.equals(url.host));
        }
    }

    private final List<Origin> origins = new ArrayList<>();
    private final List<String> ranges = new ArrayList<>();

    /**
     * @throws IllegalArgumentException if an entry is neither an origin nor a range
     */
    public AllowList(List<String> entries) {
        for (String entry : entries) {
            String text = entry.strip().toLowerCase(Locale.ROOT);
            Matcher origin = ORIGIN.matcher(text);
            if (origin.matches() && port(origin.group(1), origin.group(3)) <= PORT_MAX) {
                origins.add(
                        new Origin(
                                origin.group(1),
                                origin.group(2),
                                port(origin.group(1), origin.group(3))));
            } else if (text.contains("/") && HostRange.isValid(text)) {
                ranges.add(text);
            } else {
                throw new IllegalArgumentException(
                        "%s has the invalid entry '%s': use an origin without a path, such as https://*.example.com or http://billing:8080, or a range such as 10.20.0.0/16"
                                .formatted(SETTING, entry));
            }
        }
    }

    private static int port(String scheme, @Nullable String text) {
        if (text == null) {
            return scheme.equals("https") ? 443 : 80;
        }
        return text.equals("*") ? ANY_PORT : Integer.parseInt(text);
    }

    /**
     * Error messages omit the URL, which can contain a credential.
     *
     * @throws IllegalArgumentException if no request can be sent to it, regardless of the list
     */
    public static URI parse(String url) {
        if (url.length() > URL_LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "the URL has %d characters, but the limit is %d: shorten it"
                            .formatted(url.length(), URL_LENGTH_MAX));
        }
        URI uri;
        try {
            uri = new URI(new URI(url).toASCIIString());
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(
                    "the URL is invalid at index %d (%s): percent-encode special characters"
                            .formatted(e.getIndex(), e.getReason()));
        }
        if (!String.valueOf(uri.getScheme()).matches("https?")
                || (uri.getHost() == null && !underscoreAuthority(uri).matches())
                || uri.getPort() == 0
                || origin(uri).port > PORT_MAX) {
            throw new IllegalArgumentException(
                    "the URL needs http or https, a valid host and a port from 1 to 65535: use a URL such as https://example.com/orders");
        }
        if (uri.getRawUserInfo() != null || uri.getRawFragment() != null) {
            throw new IllegalArgumentException(
                    "the URL has a user name or a fragment, which would not be sent: remove it");
        }
        return uri;
    }

    private static Matcher underscoreAuthority(URI url) {
        return UNDERSCORE_AUTHORITY.matcher(Objects.requireNonNullElse(url.getRawAuthority(), ""));
    }

    private static Origin origin(URI url) {
        Matcher authority = underscoreAuthority(url);
        if (authority.matches()) {
            return new Origin(
                    url.getScheme(),
                    authority.group(1).toLowerCase(Locale.ROOT),
                    port(url.getScheme(), authority.group(2)));
        }
        return new Origin(
                url.getScheme(),
                url.getHost().toLowerCase(Locale.ROOT),
                url.getPort() < 0 ? port(url.getScheme(), null) : url.getPort());
    }

    /** Returns why the URL is not allowed, or null. Does not resolve its host. */
    public @Nullable String violation(URI url) {
        Origin origin = origin(url);
        return origins.stream().anyMatch(each -> each.matches(origin))
                ? null
                : "%s://%s is not an allowed webhook target: add it to %s (TAFFRAIL_GATEWAY_WEBHOOKTARGETS) on all gateways"
                        .formatted(url.getScheme(), url.getRawAuthority(), SETTING);
    }

    /**
     * Returns why the URL or one of its addresses is not allowed, or null. A host that does not
     * resolve yet is accepted.
     */
    public @Nullable String violation(URI url, Resolver resolver) {
        String rejection = violation(url);
        if (rejection != null) {
            return rejection;
        }
        try {
            var _ = addresses(origin(url).host, origin(url).port, resolver);
            return null;
        } catch (UnknownHostException e) {
            return e instanceof BlockedAddress ? e.getMessage() : null;
        }
    }

    /**
     * The addresses that one connection may use.
     *
     * @throws BlockedAddress unless all of the host's addresses are allowed
     */
    public List<InetAddress> addresses(String host, int port, Resolver resolver)
            throws UnknownHostException {
        List<InetAddress> addresses = resolver.resolve(host);
        for (InetAddress address : addresses) {
            if (!isPublic(address)
                    && ranges.stream().noneMatch(range -> isIn(range, address))
                    && origins.stream()
                            .noneMatch(each -> each.hasPort(port) && names(each.host, address))) {
                throw new BlockedAddress(
                        "%s has the internal address %s: add a range that contains it to %s"
                                .formatted(host, address.getHostAddress(), SETTING));
            }
        }
        return addresses;
    }

    /** Whether the entry's host denotes this address, independently of DNS. */
    private static boolean names(String host, InetAddress address) {
        return host.equals("localhost")
                ? address.isLoopbackAddress()
                : HostRange.isAddress(host) && InetAddress.ofLiteral(host).equals(address);
    }

    private static boolean isPublic(InetAddress address) {
        if (address instanceof Inet4Address) {
            return INTERNAL_IPV4.stream().noneMatch(range -> isIn(range, address));
        }
        if (isIn("64:ff9b::/96", address)) {
            // NAT64 forwards to the IPv4 address in the last four bytes.
            byte[] bytes = address.getAddress();
            return isPublic(
                    InetAddress.ofLiteral(
                            "%d.%d.%d.%d"
                                    .formatted(
                                            bytes[12] & 0xff,
                                            bytes[13] & 0xff,
                                            bytes[14] & 0xff,
                                            bytes[15] & 0xff)));
        }
        // Teredo and 6to4 can tunnel to any IPv4 address.
        return isIn("2000::/3", address)
                && !isIn("2001::/23", address)
                && !isIn("2002::/16", address);
    }

    private static boolean isIn(String range, InetAddress address) {
        return HostRange.includes(range, address.getHostAddress());
    }
}
