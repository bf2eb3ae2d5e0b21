package io.taffrail.cli.gateway;

import io.taffrail.cli.command.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A secret is read from a file, because other users can see a command line. */
final class OwnSecret {

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "A file with the signing secret (default: generate one, where possible).")
    @Nullable Path file;

    /** The start of a request body. */
    Map<String, @Nullable Object> body() {
        Map<String, @Nullable Object> body = new HashMap<>();
        if (file != null) {
            try {
                // Editors on Windows add a byte-order mark.
                body.put("secret", Files.readString(file).replace("\uFEFF", "").strip());
            } catch (IOException e) {
                throw new CommandFailure(
                        "Cannot read --secret-file "
                                + file
                                + ". Check its path and permissions, and save it as UTF-8.");
            }
        }
        return body;
    }
}
