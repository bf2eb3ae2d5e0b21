package io.taffrail.faults;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Runs scripts in a Python that has confluent-kafka. */
record Librdkafka(String python) {

    /** Usually the distribution's version, which can be years old. */
    static Librdkafka installed() {
        return new Librdkafka(System.getenv().getOrDefault("PYTHON", "python3"));
    }

    /** Version 2.12 or later, which has the group protocol of KIP-848. */
    static Optional<Librdkafka> current() {
        return Optional.ofNullable(System.getenv("LIBRDKAFKA_PYTHON")).map(Librdkafka::new);
    }

    /**
     * @param script a resource, whose first argument is the bootstrap addresses
     */
    Process start(String script, Endpoints endpoints, Path log, String... arguments)
            throws IOException {
        if (endpoints.hasTls()) {
            throw new IllegalArgumentException("the librdkafka workloads need --tls off");
        }
        List<String> command = new ArrayList<>(endpoints.commandPrefix());
        try (InputStream text =
                Objects.requireNonNull(Librdkafka.class.getResourceAsStream(script))) {
            command.addAll(
                    List.of(
                            python,
                            "-c",
                            new String(text.readAllBytes(), StandardCharsets.UTF_8),
                            endpoints.bootstrap()));
        }
        command.addAll(List.of(arguments));
        Process process =
                new ProcessBuilder(command)
                        .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                        .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        return process;
    }
}
