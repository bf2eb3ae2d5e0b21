package io.taffrail.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * A node with a wildcard certificate for servers only, a PKCS #1 key and a reversed chain, whose
 * outgoing connections lead to servers with a private CA.
 */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("swarm")
@Tag("deployment")
class CompanyCertificatesTest {

    private static final String OPENSSL =
            """
            ec='-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
            # issue NAME CA DAYS USAGE KEY-COMMAND...
            issue() {
              openssl "${@:5}" > $1.key
              openssl req -x509 -key $1.key -CA $2.crt -CAkey $2.key -days $3 -subj /CN=$1 -out $1.crt \
                -addext basicConstraints=CA:false -addext extendedKeyUsage=$4 \
                -addext 'subjectAltName=DNS:*.example.org,IP:127.0.0.1'
            }
            for ca in root company stranger; do openssl req -x509 $ec -days 400 -subj /CN=$ca -keyout $ca.key -out $ca.crt; done
            openssl req -x509 $ec -days 400 -subj /CN=middle -CA root.crt -CAkey root.key -keyout middle.key -out middle.crt
            issue first middle 20 serverAuth genrsa -traditional 2048
            issue renewed middle 25 serverAuth ecparam -name prime256v1 -genkey
            issue client middle 90 clientAuth ecparam -name prime256v1 -genkey
            for name in first renewed client; do cat middle.crt $name.crt $name.key > $name.pem; done
            for ca in company stranger; do
              issue of-$ca $ca 2 serverAuth ecparam -name prime256v1 -genkey
              openssl pkcs12 -export -in of-$ca.crt -inkey of-$ca.key -passout pass:changeit -out $ca.p12
            done
            mkdir tls && cp first.pem tls/node.pem && echo secret > oidc.secret
            """;
    private static final String UNTRUSTED =
            "is not from a trusted CA: add that CA to taffrail.security.trusted-ca-file";

    @TempDir static Path directory;
    private static CompanyServices company;
    private static CompanyServices stranger;
    private static NodeProcess node;

    @BeforeAll
    static void start() throws Exception {
        shell("set -e\n" + OPENSSL);
        company = new CompanyServices(directory.resolve("company.p12"));
        stranger = new CompanyServices(directory.resolve("stranger.p12"));
        Path settings =
                Files.writeString(
                        directory.resolve("node.properties"),
                        """
                        listener.security.protocol.map=KAFKA:SSL,CONTROLLER:SSL
                        ssl.client.auth=requested
                        ssl.keystore.type=PEM
                        ssl.keystore.location=%1$s/tls/node.pem
                        ssl.truststore.type=PEM
                        ssl.truststore.location=%1$s/root.crt
                        server.ssl.certificate=file:%1$s/tls/node.pem
                        server.ssl.certificate-private-key=file:%1$s/tls/node.pem
                        taffrail.security.trusted-ca-file=%1$s/company.crt
                        sasl.oauthbearer.jwks.endpoint.url=%2$s/keys
                        sasl.oauthbearer.expected.audience=taffrail
                        taffrail.gateway.sign-in.mode=optional
                        taffrail.gateway.sign-in.open-id-issuer=%2$s
                        taffrail.gateway.sign-in.open-id-client=taffrail
                        taffrail.gateway.sign-in.open-id-secret-file=%1$s/oidc.secret
                        taffrail.gateway.sign-in.open-id-scopes=openid,profile,groups
                        taffrail.gateway.webhook-targets=%2$s,%3$s,%4$s
                        taffrail.gateway.connect-url=%2$s,%3$s
                        """
                                .formatted(
                                        directory,
                                        company.url(),
                                        stranger.url(),
                                        underAnotherName()));
        node = new NodeProcess(directory);
        node.options().addAll(List.of("--config", settings.toString()));
        node.start();
    }

    @AfterAll
    static void stop() {
        if (node != null) {
            node.close();
        }
        company.close();
        stranger.close();
    }

    @Test
    @Order(1)
    void tokensAndSingleSignOnUseTheAddedAuthority() {
        assertThat(curl("/ui/v1/session", "-H 'Authorization: Bearer " + company.token() + "'"))
                .contains("\"user\":\"alice\"");

        String cookies = "-b jar -c jar";
        Map<String, String> query =
                UriComponentsBuilder.fromUri(
                                URI.create(
                                        curl(
                                                "/ui/v1/session/openid/provider",
                                                cookies + " -w '%{redirect_url}'")))
                        .build()
                        .getQueryParams()
                        .toSingleValueMap();
        assertThat(query.get("scope").split("%20"))
                .containsExactlyInAnyOrder("openid", "profile", "groups");
        company.nonce = query.get("nonce");
        curl("/ui/v1/session/code/provider?code=c&state=" + query.get("state"), cookies);
        assertThat(curl("/ui/v1/session", cookies)).contains("\"user\":\"alice\"");
        assertThat(company.paths).contains("/user");
    }

    @Test
    @Order(2)
    void webhooksAndConnectUseItAndLogOtherCertificatesOnce() throws IOException {
        curl("/topics/orders/records", "-d paid");
        Map.of("company", company.url(), "stranger", stranger.url(), "misnamed", underAnotherName())
                .forEach((name, url) ->
                        curl(
                                "/topics/orders/webhooks/" + name,
                                "-X PUT -d '{\"url\":\"%s/%s\"}'".formatted(url, name)));
        soon().untilAsserted(() -> {
            assertThat(company.paths).contains("/company");
            assertThat(curl("/topics/orders/webhooks/stranger/attempts", "").split("TLS handshake"))
                    .hasSizeGreaterThan(2);
            assertThat(node.output())
                    .contains("the webhook endpoint at " + underAnotherName() + " failed");
        });
        curl("/ui/v1/connectors", "");
        assertThat(curl("/ui/v1/connectors", "")).containsOnlyOnce(UNTRUSTED);

        assertThat(company.paths).contains("/connectors").doesNotContain("/misnamed");
        assertThat(stranger.paths).isEmpty();
        assertThat(node.output().lines().filter(line -> line.contains(UNTRUSTED)))
                .satisfiesExactlyInAnyOrder(
                        line ->
                                assertThat(line)
                                        .contains(
                                                "the webhook endpoint at "
                                                        + stranger.url()
                                                        + " failed"),
                        line -> assertThat(line).contains("Kafka Connect at " + stranger.url()));
    }

    @Test
    @Order(3)
    void backupsUseTheAuthorityInTheVariable() {
        String list =
                "AWS_ACCESS_KEY_ID=a AWS_SECRET_ACCESS_KEY=b TAFFRAIL_SECURITY_TRUSTEDCAFILE=company.crt %s backup list s3://bucket --s3-endpoint %s || true";
        assertThat(shell(list.formatted(launcher(), stranger.url()))).contains(UNTRUSTED);
        assertThat(shell(list.formatted(launcher(), company.url()))).doesNotContain(UNTRUSTED);
        assertThat(company.paths).contains("/bucket");
    }

    @Test
    @Order(4)
    void theMetricAndTheHealthReportTheExpiry() {
        assertThat(daysLeft()).isEqualTo(19);
        shell(
                "printf 'security.protocol=SSL\\nssl.truststore.type=PEM\\nssl.truststore.location=root.crt' > client.properties");
        soon().untilAsserted(() -> {
            assertThat(
                            shell(
                                    "%s cluster health --command-config client.properties --http https://127.0.0.1:%d || true"
                                            .formatted(launcher(), node.httpPort())))
                    .startsWith("warn")
                    .containsOnlyOnce("certificate of CN=first expires at");
            assertThat(curl("/ui/v1/overview", ""))
                    .containsPattern("new connections fail to [^\"]*" + node.bootstrapServers());
        });
    }

    @Test
    @Order(5)
    void aReplacementIsLoadedOnlyIfItCanWork() {
        shell("cp client.pem next && mv next tls/node.pem");
        soon().untilAsserted(() ->
                assertThat(node.output())
                        .containsPattern(
                                "the HTTPS listener keeps its current certificates.*serverAuth")
                        .containsPattern(
                                "listener KAFKA keeps its current certificates.*serverAuth"));
        assertPresented("first");

        shell("cp renewed.pem next && mv next tls/node.pem");
        soon().untilAsserted(() -> {
            assertPresented("renewed");
            assertThat(daysLeft()).isEqualTo(24);
        });
    }

    @Test
    @Order(6)
    void aNodeDoesNotStartWithAnHttpsCertificateThatCannotWork(@TempDir Path other) {
        try (var rejected = new NodeProcess(other)) {
            rejected.environment()
                    .put("SERVER_SSL_CERTIFICATE", "file:" + directory.resolve("first.crt"));
            rejected.environment()
                    .put(
                            "SERVER_SSL_CERTIFICATEPRIVATEKEY",
                            "file:" + directory.resolve("renewed.key"));
            assertThatThrownBy(rejected::start)
                    .hasMessageContaining(
                            "cannot start: the HTTPS listener cannot use its certificates: the private key does not match");
        }
    }

    private static void assertPresented(String name) {
        for (int port : List.of(node.httpPort(), node.kafkaPort())) {
            assertThat(
                            shell(
                                    "openssl s_client -connect 127.0.0.1:%d -CAfile root.crt -verify_hostname kafka.example.org"
                                            .formatted(port)))
                    .containsPattern("0 s:CN ?= ?" + name)
                    .contains("Verification: OK");
        }
    }

    private static long daysLeft() {
        String line =
                curl("/metrics", "")
                        .lines()
                        .filter(each ->
                                each.startsWith("taffrail_certificate_expiry_timestamp_seconds"))
                        .findFirst()
                        .orElseThrow();
        long seconds = (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
        return Duration.between(Instant.now(), Instant.ofEpochSecond(seconds)).toDays();
    }

    private static String underAnotherName() {
        return company.url().replace("127.0.0.1", "localhost");
    }

    private static Path launcher() {
        return SourceTree.LAUNCHER;
    }

    private static String curl(String path, String options) {
        return shell(
                "curl -sS --fail-with-body --cacert root.crt %s 'https://127.0.0.1:%d%s'"
                        .formatted(options, node.httpPort(), path));
    }

    private static String shell(String script) {
        Program run = Program.shell("cd '" + directory + "'\n" + script);
        assertThat(run.exitCode()).as(run.output()).isZero();
        return run.output();
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(500)).atMost(Duration.ofMinutes(2));
    }
}
