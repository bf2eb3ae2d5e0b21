package io.taffrail.deploy.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.deploy.containers.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/**
 * The archive for arm64 under QEMU. {@code ARM64_JAVA_HOME} names a Java for arm64, and {@code
 * QEMU_LD_PREFIX} a directory with its C and C++ libraries.
 */
@Tag("system")
@Tag("swarm")
@Tag("deployment")
@EnabledIfEnvironmentVariable(
        named = "ARM64_JAVA_HOME",
        matches = ".+",
        disabledReason = "ARM64_JAVA_HOME is not set")
class Arm64PackageTest {

    private static final Duration LIMIT = Duration.ofMinutes(25);
    private static final List<String> CODECS = List.of("gzip", "snappy", "lz4", "zstd");
    private static final Pattern ADDRESSES =
            Pattern.compile("taffrail is up .*?(http://\\S+) .* Kafka clients at ([\\d.:]+)");

    /** Uses a copy, because other tests need this tree's build. The classes are the same. */
    private static final String INSTALL =
            """
            mkdir "$WORK/tree" "$WORK/package" "$WORK/jdk" "$WORK/jdk/bin"
            for entry in * .mvn; do [ "$entry" = data ] || [ "$entry" = target ] || cp -a "$entry" "$WORK/tree"; done
            cd "$WORK"
            export TAFFRAIL_PLATFORM=linux-arm64 TAFFRAIL_BUILD_WITHOUT_CACHE=1
            TAFFRAIL_BUILD_OPTIONS='-Pquick -pl standalone,cli,connect-plugin -am -Dmaven.main.skip' tree/taffrail package
            tar -xf tree/target/*-linux-arm64.tar.gz -C package --strip-components 1
            cp "$ARM64_JAVA_HOME/release" jdk
            printf '#!/bin/sh\\nexec qemu-aarch64 "$ARM64_JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 "$@"\\n' >jdk/bin/java
            chmod +x jdk/bin/java
            """;

    @TempDir Path work;

    @Test
    void aNodeReturnsTheRecordsOfEveryCodec() throws Exception {
        run(INSTALL);
        Path log = work.resolve("up.log");
        var builder =
                new ProcessBuilder(
                                work + "/package/bin/taffrail",
                                "up",
                                "--http-port",
                                "0",
                                "--kafka-port",
                                "0")
                        .directory(work.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        builder.environment().putAll(Map.of("JAVA_HOME", work + "/jdk", "TAFFRAIL_CACHE", "off"));
        Process node = builder.start();
        try {
            await().atMost(LIMIT)
                    .until(() ->
                            !node.isAlive() || ADDRESSES.matcher(Files.readString(log)).find());
            Matcher addresses = ADDRESSES.matcher(Files.readString(log));
            assertThat(addresses.find()).as(Files.readString(log)).isTrue();
            assertThat(node.info().command().orElseThrow()).contains("qemu-aarch64");

            for (String codec : CODECS) {
                String kcat = "kcat -m 60 -b %s -t %s -p 0".formatted(addresses.group(2), codec);
                String values = "seq -f 'record %0500g' 5000";
                run(values + " | " + kcat + " -P -X enable.idempotence=true -z " + codec);

                assertThat(run(kcat + " -C -e -q | cksum")).isEqualTo(run(values + " | cksum"));
                assertThat(
                                run(
                                        "curl -s '%s/topics/%s/records?from=earliest&limit=1'"
                                                .formatted(addresses.group(1), codec)))
                        .contains("record " + "0".repeat(499) + "1");
            }
            assertThat(Files.readString(Path.of("/proc/" + node.pid() + "/maps")))
                    .contains("epoll_aarch_64", "libsnappyjava", "libzstd-jni");
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    private String run(String script) throws Exception {
        Shell done = Shell.run(Map.of("WORK", work.toString()), LIMIT, "sh", "-ec", script);
        assertThat(done.exitCode()).as(done.output()).isZero();
        return done.output();
    }
}
