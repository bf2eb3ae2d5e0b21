package io.taffrail.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.taffrail.certificate.NodeCertificate;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ClientCertificateTest {

    @AfterEach
    void reset() {
        CommandConfig.read(Optional.empty());
    }

    @Test
    void httpRequestsPresentTheConfiguredCertificate(@TempDir Path directory) throws Exception {
        NodeCertificate certificate = NodeCertificate.make(directory, List.of("127.0.0.1"));
        String settings =
                """
                security.protocol=SSL
                ssl.keystore.type=PEM
                ssl.keystore.location=%s
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                """
                        .formatted(
                                Files.writeString(
                                        directory.resolve("client.pem"), certificate.node()),
                                Files.writeString(
                                        directory.resolve("ca.pem"), certificate.authority()));
        CommandConfig.read(
                Optional.of(Files.writeString(directory.resolve("client.properties"), settings)));
        assertThat(CommandConfig.current().hasCertificate()).isTrue();
        HttpClient.Builder builder = HttpClient.newBuilder();
        CommandConfig.current().configureTls(builder);

        var server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        try (HttpClient client = builder.build()) {
            server.setHttpsConfigurator(
                    new HttpsConfigurator(client.sslContext()) {
                        @Override
                        public void configure(HttpsParameters parameters) {
                            SSLParameters mutual = getSSLContext().getDefaultSSLParameters();
                            mutual.setNeedClientAuth(true);
                            parameters.setSSLParameters(mutual);
                        }
                    });
            server.createContext(
                    "/",
                    exchange -> {
                        exchange.sendResponseHeaders(204, -1);
                        exchange.close();
                    });
            server.start();
            var request =
                    HttpRequest.newBuilder(
                            URI.create("https://127.0.0.1:" + server.getAddress().getPort()));

            assertThat(client.send(request.build(), BodyHandlers.discarding()).statusCode())
                    .isEqualTo(204);
        } finally {
            server.stop(0);
        }
    }
}
