package io.taffrail.cli.gateway;

import io.taffrail.text.TextFile;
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
            body.put("secret", TextFile.read(file, "Check the path after --secret-file.").strip());
        }
        return body;
    }
}
