package io.taffrail.systemtest.libraries;

import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.SourceTree;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A proxy in front of one gateway, with the configuration from the manual. */
public record ReverseProxy(Process process, String url, Path log) implements AutoCloseable {

    public static ReverseProxy caddy(Path directory, int gatewayPort) throws IOException {
        int port = FreePorts.next();
        String site =
                manual("caddyfile", 0, gatewayPort)
                        .replace(":80 {", ":" + port + " {\nbind 127.0.0.1");
        write(directory, "Caddyfile", "{\nadmin off\nauto_https off\n}\n" + site);
        return start(directory, port, Installed.program("caddy"), "run", "--config", "Caddyfile");
    }

    public static ReverseProxy traefik(Path directory, int gatewayPort) throws IOException {
        int port = FreePorts.next();
        write(
                directory,
                "traefik.yml",
                manual("yaml", 0, gatewayPort).replace(":80", "127.0.0.1:" + port)
                        + "global: {checkNewVersion: false, sendAnonymousUsage: false}\n");
        write(directory, "taffrail.yml", manual("yaml", 1, gatewayPort));
        return start(directory, port, Installed.program("traefik"), "--configFile=traefik.yml");
    }

    public static ReverseProxy haproxy(Path directory, int gatewayPort) throws IOException {
        int port = FreePorts.next();
        write(
                directory,
                "haproxy.cfg",
                manual("haproxy", 0, gatewayPort).replace("bind :80", "bind 127.0.0.1:" + port));
        return start(
                directory,
                port,
                Installed.program("haproxy"),
                "-db",
                "-n",
                "200",
                "-f",
                "haproxy.cfg");
    }

    /**
     * A code block of the guide, by its language and its index among the blocks in that language.
     */
    static String manual(String language, int index, int gatewayPort) throws IOException {
        return Files.readString(SourceTree.resolve("docs/guides/reverse-proxy.md"))
                .split("```" + language + "\n", -1)[index + 1]
                .split("```", -1)[0]
                .replace(":8080", ":" + gatewayPort);
    }

    private static void write(Path directory, String name, String content) throws IOException {
        Files.writeString(Files.createDirectories(directory).resolve(name), content);
    }

    private static ReverseProxy start(Path directory, int port, String... command)
            throws IOException {
        Path log = directory.resolve("proxy.log");
        var builder =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        for (String variable : List.of("HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME")) {
            builder.environment().put(variable, directory.toString());
        }
        var proxy = new ReverseProxy(builder.start(), "http://127.0.0.1:" + port + "/kafka", log);
        try {
            await().atMost(Duration.ofMinutes(1))
                    .failFast(() -> !proxy.process.isAlive())
                    .until(proxy::forwards);
            return proxy;
        } catch (RuntimeException e) {
            proxy.close();
            throw new AssertionError(command[0] + " did not start: " + Files.readString(log), e);
        }
    }

    private boolean forwards() {
        try (var _ = URI.create(url + "/v3/clusters").toURL().openStream()) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
