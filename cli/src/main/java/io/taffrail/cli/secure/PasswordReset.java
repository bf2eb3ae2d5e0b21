package io.taffrail.cli.secure;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Requests a new password through a file next to {@code first-users}, which the controller applies
 * and deletes when it starts. Write access to that directory is the authorization.
 */
final class PasswordReset {

    private static final String FILE = "password-reset";

    private final Path firstUsers;

    /**
     * @throws CommandFailure if the directory has no file of initial users
     */
    PasswordReset(Path firstUsers) {
        if (!Files.isRegularFile(firstUsers)) {
            throw new CommandFailure(
                    firstUsers
                            + " does not exist or is not accessible. Specify a secured data directory with --data.");
        }
        this.firstUsers = firstUsers;
    }

    String firstUser() {
        return TextFile.read(firstUsers, "Create it with `taffrail secure`.")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.strip().split(" ", 2)[0])
                .findFirst()
                .orElseThrow(() ->
                        new CommandFailure(
                                firstUsers + " names no user. Specify one with --admin."));
    }

    void request(String user, String password) throws IOException {
        // A temporary file is readable only by its owner, who must be the node's user.
        Path written = Files.createTempFile(firstUsers.resolveSibling("."), ".reset-", "");
        try {
            Files.writeString(written, FirstUser.lines(user, password));
            Files.setOwner(written, Files.getOwner(firstUsers));
            Files.move(written, firstUsers.resolveSibling(FILE), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(written);
        }
    }
}
