package io.taffrail.controller;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.ChangePassword;
import io.taffrail.controller.command.ControllerCommand.CredentialEdit;
import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the users listed in a file if the cluster has none, so that one of them can authenticate
 * and create the others. The file is ignored once a user exists.
 *
 * <p>A file {@code password-reset} in the same directory and format replaces the passwords of its
 * users when this controller becomes the leader, and is then deleted.
 */
public final class FirstUsers implements MetadataLog.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(FirstUsers.class);
    private static final String PRINCIPAL = "Controller";

    /** User, mechanism, iterations, salt, stored key, server key. */
    private static final int FIELD_COUNT = 6;

    private final MetadataLog log;
    private final Loop loop;
    private final List<ControllerCommand> passwords;
    private final Path resetFile;

    /**
     * @throws IllegalArgumentException naming the malformed line
     */
    public FirstUsers(MetadataLog log, Loop loop, Path file) {
        this.log = log;
        this.loop = loop;
        this.passwords = read(file);
        this.resetFile = file.resolveSibling("password-reset");
    }

    private static List<ControllerCommand> read(Path file) {
        String remedy =
                "Create it with `taffrail secure`, or correct taffrail.controller.first-users-file.";
        List<String> lines = TextFile.read(file, remedy).lines().toList();
        Map<String, List<CredentialEdit>> edits = new TreeMap<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String[] words = line.split(" ");
            if (words.length != FIELD_COUNT || !words[2].matches("\\d{1,9}")) {
                throw new IllegalArgumentException(
                        ("%s, line %d: expected USER MECHANISM ITERATIONS SALT STORED-KEY SERVER-KEY, as written by"
                                        + " `taffrail secure`")
                                .formatted(file, i + 1));
            }
            edits.computeIfAbsent(words[0], _ -> new ArrayList<>())
                    .add(
                            new CredentialEdit(
                                    words[1],
                                    new ScramCredential(
                                            words[1],
                                            words[3],
                                            words[4],
                                            words[5],
                                            Integer.parseInt(words[2]))));
        }
        return edits.entrySet().stream()
                .<ControllerCommand>map(user -> new ChangePassword(user.getKey(), user.getValue()))
                .toList();
    }

    @Override
    public void onApplied(MetadataEntry entry, MetadataImage before, MetadataImage after) {
        if (before.clusterId().isEmpty() && !after.clusterId().isEmpty()) {
            loop.execute(this::add);
        }
    }

    @Override
    public void onSnapshot(MetadataImage image) {}

    @Override
    public void onLeadership(boolean isLeader) {
        if (isLeader) {
            loop.execute(this::add);
        }
    }

    private void add() {
        addFirstUsers();
        resetPasswords();
    }

    private void resetPasswords() {
        if (!log.isLeader() || log.image().clusterId().isEmpty() || !Files.exists(resetFile)) {
            return;
        }
        List<ControllerCommand> resets;
        try {
            resets = read(resetFile);
        } catch (IllegalArgumentException e) {
            LOG.warn("ignoring {}: {}", resetFile, e.getMessage());
            return;
        }
        CompletableFuture<?>[] replies =
                resets.stream()
                        .map(reset ->
                                log.propose(reset, PRINCIPAL)
                                        .thenAccept(FirstUsers::requireAccepted))
                        .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(replies).whenComplete((_, failure) -> finishReset(failure));
    }

    private static void requireAccepted(CommandReply reply) {
        if (!(reply instanceof CommandReply.Accepted)) {
            throw new IllegalStateException(reply.toString());
        }
    }

    private void finishReset(@Nullable Throwable failure) {
        if (failure != null) {
            LOG.warn(
                    "cannot apply {}, retrying at the next start: {}",
                    resetFile,
                    failure.getMessage());
            return;
        }
        LOG.info("reset the passwords listed in {}", resetFile);
        try {
            Files.deleteIfExists(resetFile);
        } catch (IOException e) {
            LOG.warn(
                    "cannot delete {} ({}): remove it, or the reset is repeated",
                    resetFile,
                    e.toString());
        }
    }

    private void addFirstUsers() {
        MetadataImage image = log.image();
        boolean isDue =
                log.isLeader() && !image.clusterId().isEmpty() && image.access().users().isEmpty();
        if (isDue) {
            passwords.forEach(
                    password -> log.propose(password, PRINCIPAL).thenAccept(FirstUsers::onReply));
        }
    }

    private static void onReply(CommandReply reply) {
        if (reply instanceof Rejected rejected) {
            LOG.warn("the cluster has no users yet: {}", rejected.rejected().message());
        }
    }
}
