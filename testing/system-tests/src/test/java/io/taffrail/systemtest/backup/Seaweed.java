package io.taffrail.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A SeaweedFS process on loopback, with one bucket and static credentials. */
public final class Seaweed implements AutoCloseable {

    public static final String ACCESS_KEY = "backup-test";
    public static final String SECRET_KEY = "not-a-real-secret";

    private static final String IDENTITIES =
            """
            {"identities":[{"name":"test","credentials":[{"accessKey":"%s","secretKey":"%s"}],"actions":["Admin","Read","Write","List"]}]}
            """
                    .formatted(ACCESS_KEY, SECRET_KEY);

    private final ProcessBuilder builder;
    private Process process;
    private final int port = FreePorts.next();

    public Seaweed(Path directory) throws IOException {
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
        builder =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(
                                        directory.resolve("log").toFile()));
        start("-X", "PUT", endpoint() + "/bucket");
    }

    /** Starts the closed server again, with its data and its ports. */
    public void restart() throws IOException {
        start(endpoint() + "/bucket");
    }

    private void start(String... firstRequest) throws IOException {
        process = builder.start();
        try {
            await().atMost(Duration.ofMinutes(1)).until(() -> curl(firstRequest).exitCode() == 0);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** The first 1,000 keys in the bucket. */
    public List<String> keys() {
        Program listing = curl(endpoint() + "/bucket?list-type=2");
        assertThat(listing.exitCode()).as(listing.output()).isZero();
        return Pattern.compile("<Key>([^<]*)")
                .matcher(listing.output())
                .results()
                .map(key -> key.group(1))
                .toList();
    }

    public String read(String key) {
        return curl(endpoint() + "/bucket/" + key).output();
    }

    private static Program curl(String... request) {
        Stream<String> signed =
                Stream.of(
                        "curl",
                        "-sf",
                        "--aws-sigv4",
                        "aws:amz:us-east-1:s3",
                        "-H",
                        "x-amz-content-sha256: UNSIGNED-PAYLOAD",
                        "-u",
                        ACCESS_KEY + ":" + SECRET_KEY);
        return Program.run(Stream.concat(signed, Stream.of(request)).toArray(String[]::new));
    }

    public String endpoint() {
        return "http://127.0.0.1:" + port;
    }

    /** Kills the process, because a graceful stop takes half a minute. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
