package io.taffrail.systemtest.backup;

import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A SeaweedFS process on loopback, with one bucket and static credentials. */
final class Seaweed implements AutoCloseable {

    static final String ACCESS_KEY = "backup-test";
    static final String SECRET_KEY = "not-a-real-secret";

    private static final String IDENTITIES =
            """
            {"identities":[{"name":"test","credentials":[{"accessKey":"%s","secretKey":"%s"}],"actions":["Admin","Read","Write","List"]}]}
            """
                    .formatted(ACCESS_KEY, SECRET_KEY);

    private final Process process;
    private final int port = FreePorts.next();

    Seaweed(Path directory) throws IOException {
        Assumptions.assumeTrue(
                Program.shell("command -v weed").exitCode() == 0,
                "Missing program weed (SeaweedFS)");
        Files.createDirectories(directory);
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "weed",
                                "server",
                                "-dir=" + directory,
                                "-ip=127.0.0.1",
                                "-ip.bind=127.0.0.1",
                                "-master.telemetry=false",
                                "-master.peers=none",
                                "-s3",
                                "-s3.config="
                                        + Files.writeString(
                                                directory.resolve("s3.json"), IDENTITIES),
                                "-s3.port.iceberg=0",
                                "-s3.port=" + port,
                                "-master.volumeSizeLimitMB=256",
                                "-volume.max=64",
                                "-volume.preStopSeconds=0",
                                "-volume.minFreeSpace=0"));
        Stream.of(
                        "s3.port.grpc",
                        "master.port",
                        "master.port.grpc",
                        "volume.port",
                        "volume.port.grpc",
                        "filer.port",
                        "filer.port.grpc")
                .forEach(name -> command.add("-" + name + "=" + FreePorts.next()));
        process =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start();
        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        Program.run(
                                                "curl",
                                                "-sf",
                                                "-X",
                                                "PUT",
                                                "--aws-sigv4",
                                                "aws:amz:us-east-1:s3",
                                                "-H",
                                                "x-amz-content-sha256: UNSIGNED-PAYLOAD",
                                                "-u",
                                                ACCESS_KEY + ":" + SECRET_KEY,
                                                endpoint() + "/bucket")
                                        .exitCode()
                                == 0);
    }

    String endpoint() {
        return "http://127.0.0.1:" + port;
    }

    /** A graceful stop takes half a minute. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
