package io.taffrail.protocol.server;

import io.netty.channel.epoll.Epoll;
import io.taffrail.protocol.client.NodeAddress;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import org.jspecify.annotations.Nullable;

/** Decides whether a connection to an address would lead directly to a listener of this process. */
final class OwnAddress {

    private OwnAddress() {}

    /** Null if it may lead elsewhere, such as to a proxy. Blocks to resolve the host. */
    static @Nullable InetSocketAddress resolve(NodeAddress address, InetSocketAddress bound) {
        if (address.port() != bound.getPort()) {
            return null;
        }
        try {
            InetAddress host = InetAddress.getByName(address.host());
            return host.equals(bound.getAddress()) || isCovered(host, bound.getAddress())
                    ? new InetSocketAddress(host, address.port())
                    : null;
        } catch (IOException unknown) {
            return null;
        }
    }

    /** Except on Linux, another process can listen on one address beside a wildcard listener. */
    private static boolean isCovered(InetAddress host, InetAddress bound) throws IOException {
        return bound.isAnyLocalAddress()
                && Epoll.isAvailable()
                && (bound instanceof Inet6Address || host instanceof Inet4Address)
                && (host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null);
    }
}
