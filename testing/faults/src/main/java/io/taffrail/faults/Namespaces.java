package io.taffrail.faults;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One network namespace per node, all on one bridge. The clients run outside the namespaces, on the
 * bridge. In a network partition, nftables drops packets on arrival, so the sender gets no error.
 * Requires root.
 */
final class Namespaces implements AutoCloseable {

    private static final String HOSTS_PROPERTY = "jdk.net.hosts.file";
    private static final String BRIDGE = "tf-bridge";
    private static final Pattern LINK = Pattern.compile("^\\d+: (tf-v\\d+)@");
    private static final String SUBNET = "10.209.77.";
    private static final int NUMBER_MAX = 254;
    private static final String OUTSIDE = SUBNET + "1";

    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final Path hosts;
    private int lastNumber = 10;

    /**
     * @param hosts replaces DNS for the nodes and the clients
     */
    Namespaces(Path hosts) throws IOException, InterruptedException {
        this.hosts = hosts;
        close();
        ExternalCommand.run("ip", "link", "add", BRIDGE, "type", "bridge");
        ExternalCommand.run("ip", "addr", "add", OUTSIDE + "/24", "dev", BRIDGE);
        ExternalCommand.run("ip", "link", "set", BRIDGE, "up");
    }

    /** Creates the node's namespace, and returns the prefix that runs a command in it. */
    List<String> add(String node) throws IOException, InterruptedException {
        // Addresses rotate, so an old one is reused only after many replacements.
        do {
            lastNumber = lastNumber == NUMBER_MAX ? 11 : lastNumber + 1;
        } while (addresses.containsValue(SUBNET + lastNumber));
        int number = lastNumber;
        String address = SUBNET + number;
        addresses.put(node, address);
        String name = namespace(node);
        String outer = "tf-v" + number;
        ExternalCommand.run("ip", "netns", "add", name);
        ExternalCommand.run(
                "ip", "link", "add", outer, "type", "veth", "peer", "name", "eth0", "netns", name);
        ExternalCommand.run("ip", "link", "set", outer, "master", BRIDGE, "up");
        in(node, "ip", "addr", "add", address + "/24", "dev", "eth0");
        in(node, "ip", "link", "set", "eth0", "up");
        in(node, "ip", "link", "set", "lo", "up");
        in(node, "nft", "add table inet faults");
        in(
                node,
                "nft",
                "add chain inet faults in { type filter hook input priority 0 ; policy accept ; }");
        writeHosts();
        // `ip netns exec` would also copy the mounts, and so keep other nodes' disks in use.
        return List.of("nsenter", "--net=/run/netns/" + name);
    }

    /** Disconnects the node's machine, so that no peer sees its connections close. */
    void unplug(String node) throws IOException, InterruptedException {
        in(node, "ip", "link", "del", "eth0");
    }

    /** Gives an unplugged, stopped node a new namespace and address under the same name. */
    void replace(String node) throws IOException, InterruptedException {
        ExternalCommand.run("ip", "netns", "del", namespace(node));
        add(node);
    }

    /**
     * Exchanges the addresses of two stopped nodes. Each knows its own, but all others resolve the
     * old ones until {@link #writeHosts} is called.
     */
    void swap(String one, String other) throws IOException, InterruptedException {
        Map<String, String> before = Map.copyOf(addresses);
        String first = address(one);
        addresses.put(one, address(other));
        addresses.put(other, first);
        for (String node : List.of(one, other)) {
            Map<String, String> known = new HashMap<>(before);
            known.put(node, address(node));
            write(hostsOf(node), known);
            in(node, "ip", "-4", "addr", "flush", "dev", "eth0");
            in(node, "ip", "addr", "add", address(node) + "/24", "dev", "eth0");
        }
        ExternalCommand.run("ip", "neigh", "flush", "dev", BRIDGE);
        for (String node : addresses.keySet()) {
            in(node, "ip", "neigh", "flush", "dev", "eth0");
        }
    }

    /** Publishes the current addresses to the clients and to all nodes. */
    void writeHosts() throws IOException {
        write(hosts, addresses);
        for (String node : addresses.keySet()) {
            write(hostsOf(node), addresses);
        }
    }

    private Path hostsOf(String node) {
        return Path.of(hosts + "-" + node);
    }

    /** Overwrites the file in place with lines of constant length, because a client mounts it. */
    private static void write(Path file, Map<String, String> addresses) throws IOException {
        var text = new StringBuilder("127.0.0.1 localhost\n");
        addresses.forEach((node, at) -> text.append("%-15s %s\n".formatted(at, hostName(node))));
        try (var out =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            out.truncate(out.write(StandardCharsets.UTF_8.encode(text.toString())));
        }
    }

    /**
     * The prefix that runs a command with the hosts file as its {@code /etc/hosts}. It unmounts its
     * copies of the nodes' disks, which would otherwise stay in use.
     */
    List<String> prefixOfClient() {
        return List.of(
                "unshare",
                "--mount",
                "sh",
                "-c",
                """
                findmnt -ln -o TARGET | grep -F "${0%/*}/" | xargs -r -d '\\n' umount
                mount --bind "$0" /etc/hosts && exec "$@"
                """,
                hosts.toString());
    }

    static String hostName(String node) {
        return node + ".test";
    }

    /** Makes this JVM resolve the nodes' names. Call it before the first use of the network. */
    static void resolveFrom(Path hosts) {
        System.setProperty(HOSTS_PROPERTY, hosts.toString());
        System.setProperty("sun.net.inetaddr.ttl", "1");
        System.setProperty("sun.net.inetaddr.negative.ttl", "1");
    }

    /** The variables with which a node resolves the other nodes' names. */
    Map<String, String> environment(String node) {
        String given = System.getenv().getOrDefault("TAFFRAIL_JAVA_OPTS", "");
        return Map.of("TAFFRAIL_JAVA_OPTS", given + " -D" + HOSTS_PROPERTY + "=" + hostsOf(node));
    }

    private static String namespace(String node) {
        return "tf-" + node;
    }

    private static void in(String node, String... command)
            throws IOException, InterruptedException {
        String[] all = new String[command.length + 4];
        System.arraycopy(new String[] {"ip", "netns", "exec", namespace(node)}, 0, all, 0, 4);
        System.arraycopy(command, 0, all, 4, command.length);
        ExternalCommand.run(all);
    }

    /** The address at which nodes reach the clients. */
    String hostAddress() {
        return OUTSIDE;
    }

    private String address(String node) {
        String address = addresses.get(node);
        if (address == null) {
            throw new IllegalArgumentException(node + " has no namespace: add it first");
        }
        return address;
    }

    /** The node's listening ports. */
    List<String> portsOf(Node node) throws IOException {
        Properties settings = node.settings();
        String http = settings.getProperty("server.port");
        return switch (node.role()) {
            case "controller" -> {
                int wire = Integer.parseInt(settings.getProperty("taffrail.controller.kafka-port"));
                yield List.of(Integer.toString(wire), quorumPort(node, settings), http);
            }
            case "broker" -> List.of(settings.getProperty("taffrail.broker.port"), http);
            default -> List.of(http);
        };
    }

    private static String quorumPort(Node node, Properties settings) {
        for (String peer : settings.getProperty("taffrail.controller.peers").split(",")) {
            if (peer.startsWith(node.number() + "@")) {
                return peer.substring(peer.lastIndexOf(':') + 1);
            }
        }
        throw new IllegalStateException(node.name() + " is not among its own peers");
    }

    /** Drops all packets from {@code from} to {@code to}. */
    void drop(String from, String to) throws IOException, InterruptedException {
        in(to, "nft", "add rule inet faults in ip saddr " + address(from) + " drop");
    }

    /** Drops all inbound packets of the node. */
    void dropInbound(String node) throws IOException, InterruptedException {
        in(node, "nft", "add rule inet faults in iif eth0 drop");
    }

    /** Drops all outbound packets of the node, including those to clients. */
    void dropOutbound(String node) throws IOException, InterruptedException {
        in(
                node,
                "nft",
                "add chain inet faults out { type filter hook output priority 0 ; policy accept ; }");
        in(node, "nft", "add rule inet faults out oif eth0 drop");
    }

    /** Drops the given percentage of the node's inbound packets. */
    void dropRandomly(String node, int percent) throws IOException, InterruptedException {
        in(
                node,
                "nft",
                "add rule inet faults in iif eth0 numgen random mod 100 < " + percent + " drop");
    }

    /** Removes all drop rules of the node. */
    void heal(String node) throws IOException, InterruptedException {
        in(node, "nft", "flush table inet faults");
    }

    /** Removes all namespaces and links, including those of an interrupted run. */
    @Override
    public void close() {
        try {
            // Deleting a namespace removes its links asynchronously, and the next run needs their
            // names.
            for (String line : ExternalCommand.run("ip", "-o", "link").split("\n")) {
                Matcher link = LINK.matcher(line);
                if (link.find()) {
                    ExternalCommand.run("ip", "link", "del", link.group(1));
                }
            }
            for (String line : ExternalCommand.run("ip", "netns", "list").split("\n")) {
                String name = line.split(" ", 2)[0];
                if (name.matches("tf-(controller|broker|gateway|node)-\\d+")) {
                    ExternalCommand.run("ip", "netns", "del", name);
                }
            }
            if (ExternalCommand.run("ip", "-o", "link").contains(BRIDGE + ":")) {
                ExternalCommand.run("ip", "link", "del", BRIDGE);
            }
        } catch (IOException | InterruptedException e) {
            System.err.println("namespaces may be left over: " + e.getMessage());
        }
    }
}
