package io.taffrail.systemtest.libraries;

import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** nginx with the configuration from the manual. */
public final class Nginx {

    private Nginx() {}

    /** In front of one gateway, without TLS. */
    public static ReverseProxy start(Path directory, int gatewayPort) throws IOException {
        int port = FreePorts.next();
        String server = manual(gatewayPort).replace("listen 80;", "listen 127.0.0.1:" + port + ";");
        return start(directory, server, "http://127.0.0.1:" + port + "/kafka");
    }

    /** In front of two gateways. */
    public static ReverseProxy balancing(Path directory, int firstPort, int secondPort)
            throws IOException {
        int port = FreePorts.next();
        String upstream =
                ReverseProxy.manual("nginx", 1, firstPort)
                        .replace("gateway-1", "127.0.0.1")
                        .replace("gateway-2:" + firstPort, "127.0.0.1:" + secondPort);
        String server =
                manual(firstPort)
                        .replaceFirst("upstream taffrail .*", upstream)
                        .replace("listen 80;", "listen 127.0.0.1:" + port + ";");
        return start(directory, server, "http://127.0.0.1:" + port + "/kafka");
    }

    /** Terminates TLS, and offers HTTP/2. */
    static ReverseProxy start(Path directory, int gatewayPort, ServerCertificate tls)
            throws IOException {
        int port = FreePorts.next();
        String listen =
                "listen 127.0.0.1:%d ssl http2; ssl_certificate %s; ssl_certificate_key %s;"
                        .formatted(port, tls.certificate(), tls.key());
        return start(
                directory,
                manual(gatewayPort).replace("listen 80;", listen),
                "https://127.0.0.1:" + port + "/kafka");
    }

    /** Publishes only the inbound endpoints of a secured gateway, without TLS of its own. */
    public static ReverseProxy forInbound(Path directory, int gatewayPort) throws IOException {
        int port = FreePorts.next();
        String server =
                Files.readString(SourceTree.resolve("docs/guides/receive-webhooks.md"))
                        .split("```nginx\n", -1)[1]
                        .split("```", -1)[0]
                        .replace(":8080", ":" + gatewayPort)
                        .replace("listen 443 ssl", "listen 127.0.0.1:" + port)
                        .replaceAll("ssl_certificate.*", "")
                        .replace("http://taffrail", "https://taffrail");
        return start(directory, server, "http://127.0.0.1:" + port);
    }

    private static String manual(int gatewayPort) throws IOException {
        return ReverseProxy.manual("nginx", 0, gatewayPort);
    }

    private static ReverseProxy start(Path directory, String server, String url)
            throws IOException {
        String program = Installed.nginx();
        var config =
                new StringBuilder(
                        "daemon off; master_process off; pid pid; events {} http { access_log off;\n");
        for (String kind : List.of("client_body", "fastcgi", "proxy", "scgi", "uwsgi")) {
            config.append(kind).append("_temp_path ").append(kind).append(";\n");
        }
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("nginx.conf"), config.append(server).append("}"));
        Path log = directory.resolve("nginx.log");
        Process process =
                new ProcessBuilder(
                                program,
                                "-p",
                                directory.toString(),
                                "-c",
                                "nginx.conf",
                                "-g",
                                "error_log stderr;")
                        .redirectError(log.toFile())
                        .start();
        // nginx writes its process id after it has opened its port.
        await().until(() -> Files.exists(directory.resolve("pid")) || !process.isAlive());
        if (!process.isAlive()) {
            throw new AssertionError("nginx did not start: " + Files.readString(log));
        }
        return new ReverseProxy(process, url, log);
    }
}
