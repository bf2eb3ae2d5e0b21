package io.taffrail.deploy.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** The configuration as Compose renders it, which needs no engine. */
@Tag("system")
@SuppressWarnings("unchecked")
class RenderedComposeTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String OPEN = "-f docker-compose.yml";
    private static final String SECURED = OPEN + " -f docker-compose.secured.yml";

    private record Service(String name, Map<String, Object> fields) {
        Map<String, String> environment() {
            return (Map<String, String>) fields.getOrDefault("environment", Map.of());
        }

        /** The values of one field of its published ports. */
        List<Object> ports(String field) {
            return ((List<Map<String, Object>>) fields.getOrDefault("ports", List.of()))
                    .stream().map(port -> port.get(field)).toList();
        }

        boolean isNode() {
            return name.matches("(controller|broker|gateway)-\\d");
        }
    }

    private static List<Service> render(String files, String profile, Map<String, String> variables)
            throws Exception {
        String compose = Objects.requireNonNullElse(System.getenv("COMPOSE"), "docker-compose");
        Shell done =
                Shell.run(
                        variables,
                        LIMIT,
                        "sh",
                        "-c",
                        "%s --env-file /dev/null %s --profile '%s' config"
                                .formatted(compose, files, profile));
        assumeTrue(done.exitCode() != 127, "Missing program: Compose");
        assertThat(done.exitCode()).as(done.output()).isZero();
        Map<String, Map<String, Map<String, Object>>> file = new Yaml().load(done.output());
        return file.get("services").entrySet().stream()
                .map(each -> new Service(each.getKey(), each.getValue()))
                .toList();
    }

    /** Sets every variable that chooses an address. */
    private static Map<String, String> everyAddress(String address) throws Exception {
        return Pattern.compile("\\$\\{(\\w+):-127\\.0\\.0\\.1}")
                .matcher(Files.readString(Path.of("..", "docker-compose.yml")))
                .results()
                .collect(
                        Collectors.toMap(
                                found -> found.group(1), _ -> address, (first, _) -> first));
    }

    private static Service named(String name, List<Service> services) {
        return services.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "connect", "observability", "backup", "mirror", "setup", "*"})
    void aSecuredClusterPublishesOnlyPortsThatRequireAuthentication(String profile)
            throws Exception {
        for (String address : List.of("", "0.0.0.0")) {
            List<Service> services = render(SECURED, profile, everyAddress(address));

            assertThat(services)
                    .filteredOn(Service::isNode)
                    .hasSize(8)
                    .allSatisfy(node -> {
                        assertThat(node.ports("target")).isSubsetOf(Set.of(8080, 19092));
                        assertThat(node.environment())
                                .containsEntry(
                                        "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
                                        "KAFKA:SASL_SSL,HOST:SASL_SSL,CONTROLLER:SASL_SSL")
                                .containsKeys(
                                        "KAFKA_AUTHORIZER_CLASS_NAME",
                                        "TAFFRAIL_SECURITY_NODESECRETFILE",
                                        "SERVER_SSL_CERTIFICATE");
                        assertThat(
                                        named("certificates", services)
                                                .fields()
                                                .get("command")
                                                .toString())
                                .contains("--host " + node.name());
                    });
            assertThat(services)
                    .filteredOn(each -> !each.isNode() && !each.name().equals("grafana"))
                    .allSatisfy(each -> assertThat(each.ports("target")).as(each.name()).isEmpty());
        }
    }

    @Test
    void aSecuredGrafanaStaysOnLoopbackAndDoesNotStartWithoutAPassword() throws Exception {
        Service grafana =
                named("grafana", render(SECURED, "observability", everyAddress("0.0.0.0")));
        // The rendered file escapes $ again.
        String[] entrypoint =
                ((List<String>) grafana.fields().get("entrypoint"))
                        .stream()
                                .map(word ->
                                        word.replace("$$", "$").replace("/run.sh", "echo started"))
                                .toArray(String[]::new);
        String password = "GF_SECURITY_ADMIN_PASSWORD";

        assertThat(grafana.ports("host_ip")).containsExactly("127.0.0.1");
        assertThat(grafana.environment()).containsEntry("GF_AUTH_ANONYMOUS_ENABLED", "false");
        assertThat(Shell.run(Map.of(password, ""), LIMIT, entrypoint).output())
                .contains("set GRAFANA_PASSWORD")
                .doesNotContain("started");
        assertThat(Shell.run(Map.of(password, "secret"), LIMIT, entrypoint).output())
                .isEqualTo("started\n");
    }

    @Test
    void aSecuredMirrorHasItsOptionsAndTheCredentialsOfBothClusters() throws Exception {
        Map<String, String> variables =
                Map.of(
                        "MIRROR_SOURCE",
                        "a:1,b:2",
                        "MIRROR_OPTIONS",
                        "--topics orders-*",
                        "MIRROR_SOURCE_DIRECTORY",
                        "/srv/source");
        Service mirror = named("mirror", render(SECURED, "mirror", variables));

        assertThat((List<String>) mirror.fields().get("command"))
                .containsExactly(
                        "mirror",
                        "run",
                        "--source",
                        "a:1,b:2",
                        "--source-config",
                        "/etc/taffrail/source/client.properties",
                        "--topics",
                        "orders-*");
        assertThat(mirror.environment()).containsKeys("TAFFRAIL_BROKERS", "TAFFRAIL_CONFIG");
        assertThat((List<Map<String, Object>>) mirror.fields().get("volumes"))
                .extracting(volume -> volume.get("source") + ":" + volume.get("target"))
                .containsExactlyInAnyOrder("/srv/source:/etc/taffrail/source", "secured:/secured");
    }

    @Test
    void byDefaultPortsArePublishedOnlyOnLoopback() throws Exception {
        assertThat(render(OPEN, "*", everyAddress("")))
                .flatMap(each -> each.ports("host_ip"))
                .containsOnly("127.0.0.1");
    }

    @Test
    void theWorkerGetsThePluginsToInstall() throws Exception {
        List<Service> services =
                render(SECURED, "connect", Map.of("TAFFRAIL_CONNECT_INSTALL", "jdbc,iceberg"));

        assertThat(named("connect", services).environment())
                .containsEntry("TAFFRAIL_CONNECT_INSTALL", "jdbc,iceberg");
    }

    @Test
    void theVariableForRemoteClientsDoesNotPublishConnect() throws Exception {
        List<Service> services = render(OPEN, "*", Map.of("TAFFRAIL_BIND", "0.0.0.0"));

        assertThat(named("gateway-1", services).ports("host_ip")).containsOnly("0.0.0.0");
        assertThat(named("connect", services).ports("host_ip")).containsExactly("127.0.0.1");
    }
}
