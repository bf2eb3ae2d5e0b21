package io.taffrail.standalone;

import io.taffrail.kernel.disk.Disk;
import io.taffrail.text.PropertiesText;
import io.taffrail.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code member.properties}, which makes a data directory part of a multi-node cluster
 * (docs/formats/membership.md).
 *
 * @param hasJoined false for the first node
 * @param peers the last known voters, including this node, as {@code id@host:port}
 */
record MemberFile(
        int controllerId, int brokerId, int gatewayId, boolean hasJoined, List<String> peers) {

    static Path path(Path data) {
        return data.resolve("member.properties");
    }

    static @Nullable MemberFile read(Path data) {
        Path file = path(data);
        if (!Files.exists(file)) {
            return null;
        }
        String remedy = "Restore it, or run `taffrail up --join` with an empty data directory.";
        Map<String, String> values =
                PropertiesText.values(file.toString(), TextFile.read(file, remedy));
        try {
            var member =
                    new MemberFile(
                            Integer.parseInt(values.getOrDefault("controller.id", "")),
                            Integer.parseInt(values.getOrDefault("broker.id", "")),
                            Integer.parseInt(values.getOrDefault("gateway.id", "")),
                            Boolean.parseBoolean(values.get("joined")),
                            List.of(values.getOrDefault("peers", "").split(",")));
            if ("1".equals(values.get("version")) && member.port() > 0) {
                return member;
            }
        } catch (NumberFormatException | NoSuchElementException e) {
            throw new IllegalArgumentException(file + " is damaged. " + remedy);
        }
        throw new IllegalArgumentException(
                file + " was written by a newer version: start that version");
    }

    /** This node's quorum address, as {@code host:port}. */
    String address() {
        String prefix = controllerId + "@";
        return peers.stream()
                .filter(peer -> peer.startsWith(prefix))
                .findFirst()
                .orElseThrow()
                .substring(prefix.length());
    }

    /** The port for brokers and gateways, which is one below the quorum port. */
    int port() {
        return Integer.parseInt(address().substring(address().lastIndexOf(':') + 1)) - 1;
    }

    MemberFile with(List<String> newPeers) {
        return new MemberFile(controllerId, brokerId, gatewayId, hasJoined, newPeers);
    }

    void write(Path data) throws IOException {
        replace(
                path(data),
                """
                # Written by `taffrail up`. Do not edit or copy to another node.
                version=1
                controller.id=%s
                broker.id=%s
                gateway.id=%s
                joined=%s
                peers=%s
                """
                        .formatted(
                                controllerId,
                                brokerId,
                                gatewayId,
                                hasJoined,
                                String.join(",", peers)));
    }

    /** Replaces the file atomically and durably. Only this user can read it. */
    static void replace(Path file, String text) throws IOException {
        Path directory = Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
        Path next = Files.createTempFile(directory, ".", ".new");
        Files.writeString(next, text, StandardOpenOption.SYNC);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        Disk.real().syncDirectory(directory);
    }
}
