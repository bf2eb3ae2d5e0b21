package io.taffrail.deploy.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A fake Java that only prints how it was called, and creates the startup cache as an empty file.
 */
record FakeJava(Path home) {

    private static final String PROGRAM =
            """
            #!/bin/bash
            for each; do
              if [[ $each == -XX:AOTCacheOutput=* ]]; then : >"${each#*=}"; fi
            done
            printf '%s\\n' "$@"
            """;

    static FakeJava make(Path home, String version) throws IOException {
        Path program = Files.createDirectories(home.resolve("bin")).resolve("java");
        Files.writeString(program, PROGRAM);
        assertThat(program.toFile().setExecutable(true)).isTrue();
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        return new FakeJava(home);
    }
}
