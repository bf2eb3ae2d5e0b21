package io.taffrail.deploy.chart;

import static io.taffrail.deploy.chart.ControlPlane.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.deploy.containers.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Secures a running release as the guide says, under load, with local processes as its pods. */
@Tag("swarm")
@Tag("kubernetes")
class SecurityTransitionTest {

    private static final String SECURED =
            "gateway.kind=StatefulSet,tls.enabled=true,security.enabled=true,security.secretName=nodes";
    private static final String GATEWAYS = "StatefulSet/t-gateway";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final List<Process> clients = new ArrayList<>();
    private final List<String> acknowledged = new ArrayList<>();
    private ControlPlane cluster;
    private LocalPods pods;
    private String password;
    private int consumers;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void aRunningReleaseIsSecuredWithoutAFailedOrLostWrite() throws Exception {
        try (var plane = new ControlPlane(directory.resolve("plane"));
                var local = new LocalPods(directory)) {
            cluster = plane;
            pods = local;
            secure();
        } finally {
            clients.forEach(Process::destroyForcibly);
        }
    }

    private void secure() throws Exception {
        Path credentials = createSecrets();
        List<Manifest> open = upgrade("gateway.replicas=1");
        for (Manifest workload : open) {
            for (int index = 0; index < replicas(workload); index++) {
                pods.start(workload, index);
            }
        }
        for (Manifest workload : open) {
            for (int index = 0; index < replicas(workload); index++) {
                pods.awaitReady(workload, index);
            }
        }
        post(LocalPods.address("Deployment/t-gateway", 0), false);
        Process plain =
                produce(Files.writeString(directory.resolve("plain.properties"), ""), "plain-");
        cluster.finishRollout("t");

        Manifest named =
                new Chart(upgrade("gateway.replicas=1,gateway.kind=Both"))
                        .get("StatefulSet", "t-gateway");
        pods.start(named, 0);
        pods.awaitReady(named, 0);
        cluster.finishRollout("t");

        List<Manifest> transition = upgrade(SECURED + ",security.transition=true");
        assertThat(transition).extracting(Manifest::kind).containsOnly("StatefulSet");
        pods.stop("Deployment/t-gateway", 0);
        roll(transition, false);

        Process secured = produce(credentials, "secured-");
        finish(plain, "plain-");
        roll(upgrade(SECURED), true);
        finish(secured, "secured-");

        String gateway = LocalPods.address(GATEWAYS, 0);
        assertThat(curl(gateway, false, "/topics")).startsWith("400");
        assertThat(curl(gateway, true, "/topics", "-u", "admin:wrong")).startsWith("401");
        Process consumer = client("consumed", credentials.toString());
        assertThat(consumer.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(Files.readAllLines(directory.resolve("consumed")))
                .containsExactlyInAnyOrderElementsOf(acknowledged);
        for (Manifest workload : transition) {
            assertThat(pods.log(LocalPods.address(workload.toString(), 0)))
                    .content()
                    .doesNotContain("no effect");
        }
        System.out.println(
                acknowledged.size() + " acknowledged records were consumed exactly once");
    }

    private List<Manifest> upgrade(String values) throws Exception {
        Path settings =
                Files.writeString(
                        directory.resolve("values.yaml"),
                        """
                        rack: {enabled: false}
                        broker: {replicas: 2}
                        settings:
                          default.replication.factor: "2"
                          offsets.topic.replication.factor: "2"
                          offsets.topic.num.partitions: "2"
                          min.insync.replicas: "1"
                          # All pods share the CPUs of one machine.
                          broker.session.timeout.ms: "15000"
                        """);
        succeeded(
                cluster.helm(
                        "upgrade",
                        "--install",
                        "t",
                        Chart.HOME.toString(),
                        "-f",
                        settings.toString(),
                        "--set",
                        values));
        return cluster.workloads("t");
    }

    private static int replicas(Manifest workload) {
        return (Integer) workload.at("spec", "replicas");
    }

    /** As Kubernetes does: all StatefulSets at once, each from its highest ordinal down. */
    private void roll(List<Manifest> workloads, boolean isSecured) throws Exception {
        for (int step = 1; step <= 3; step++) {
            int count = step;
            List<Manifest> due =
                    workloads.stream().filter(each -> replicas(each) >= count).toList();
            for (Manifest workload : due) {
                pods.stop(workload.toString(), replicas(workload) - step);
                pods.start(workload, replicas(workload) - step);
            }
            due.forEach(workload -> pods.awaitReady(workload, replicas(workload) - count));
            post(LocalPods.address(GATEWAYS, 0), isSecured);
            post(LocalPods.address(GATEWAYS, 1), isSecured);
            forward(0, 1, isSecured);
            forward(1, 0, isSecured);
        }
        cluster.finishRollout("t");
    }

    private void post(String gateway, boolean isSecured) throws Exception {
        String value = "http-" + acknowledged.size();
        assertThat(curl(gateway, isSecured, "/topics/" + KafkaLoad.TOPIC + "/records", "-d", value))
                .startsWith("201");
        acknowledged.add(value);
    }

    /** A REST consumer of one gateway can be used at the other. */
    private void forward(int owner, int other, boolean isSecured) throws Exception {
        String name = "c" + consumers++;
        assertThat(
                        curl(
                                LocalPods.address(GATEWAYS, owner),
                                isSecured,
                                "/consumers/g",
                                "-H",
                                "Content-Type: application/vnd.kafka.v2+json",
                                "-d",
                                "{\"name\":\"" + name + "\"}"))
                .startsWith("200");
        assertThat(
                        curl(
                                LocalPods.address(GATEWAYS, other),
                                isSecured,
                                "/consumers/g/instances/" + name + "/subscription"))
                .startsWith("200");
    }

    /** The status and the body. */
    private String curl(String gateway, boolean isSecured, String path, String... options)
            throws Exception {
        Path body = Files.writeString(directory.resolve("body"), "");
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "curl",
                                "-sS",
                                "-m",
                                "60",
                                "--noproxy",
                                "*",
                                "-o",
                                body.toString(),
                                "-w",
                                "%{http_code}",
                                "--resolve",
                                "t-gateway:8080:" + gateway));
        command.addAll(
                isSecured
                        ? List.of(
                                "--cacert",
                                directory.resolve("tls/ca.crt").toString(),
                                "-u",
                                "admin:" + password,
                                "https://t-gateway:8080" + path)
                        : List.of("http://t-gateway:8080" + path));
        command.addAll(List.of(options));
        return Shell.run(Map.of(), ControlPlane.LIMIT, command.toArray(String[]::new)).output()
                + " "
                + Files.readString(body);
    }

    private Process client(String output, String... arguments) throws Exception {
        Stream<String> java =
                Stream.of(
                        System.getProperty("java.home") + "/bin/java",
                        "-Xmx96m",
                        "-XX:TieredStopAtLevel=1",
                        pods.dns(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        KafkaLoad.class.getName());
        Process process =
                new ProcessBuilder(Stream.concat(java, Stream.of(arguments)).toList())
                        .redirectOutput(directory.resolve(output).toFile())
                        .redirectError(directory.resolve(output + ".err").toFile())
                        .start();
        clients.add(process);
        return process;
    }

    private Process produce(Path settings, String prefix) throws Exception {
        Process process = client(prefix, settings.toString(), prefix);
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() ->
                        assertThat(directory.resolve(prefix))
                                .as(Files.readString(directory.resolve(prefix + ".err")))
                                .isNotEmptyFile());
        return process;
    }

    private void finish(Process producer, String prefix) throws Exception {
        assertThat(producer.isAlive())
                .as(Files.readString(directory.resolve(prefix + ".err")))
                .isTrue();
        try (var input = producer.getOutputStream()) {
            input.write('\n');
        }
        assertThat(producer.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(producer.exitValue())
                .as(Files.readString(directory.resolve(prefix + ".err")))
                .isZero();
        acknowledged.addAll(Files.readAllLines(directory.resolve(prefix)));
    }

    /** Issues the chart's Certificate as cert-manager would. Returns a client's properties file. */
    private Path createSecrets() throws Exception {
        String printed =
                succeeded(
                        pods.taffrail(
                                "secure",
                                "--data",
                                directory.resolve("secrets").toString(),
                                "--admin",
                                "admin"));
        password =
                Pattern.compile("password +(\\S+)")
                        .matcher(printed)
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);
        Files.createSymbolicLink(
                directory.resolve("security"), directory.resolve("secrets/security"));
        String names =
                Chart.set(
                                Map.of(
                                        "tls.enabled",
                                        true,
                                        "tls.certManager.enabled",
                                        true,
                                        "tls.certManager.issuer.name",
                                        "own",
                                        "security.enabled",
                                        true,
                                        "security.secretName",
                                        "nodes"))
                        .get("Certificate", "t")
                        .list("spec", "dnsNames")
                        .stream()
                        .map(name -> "DNS:" + name)
                        .collect(Collectors.joining(","));
        Path tls = Files.createDirectory(directory.resolve("tls"));
        succeeded(
                cluster.run(
                        "sh",
                        "-ec",
                        """
                        cd "$1"
                        key='-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2'
                        openssl req -x509 $key -keyout ca.key -out ca.crt -subj /CN=issuer
                        openssl req -x509 $key -keyout tls.key -out tls.crt -subj /CN=t -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE -addext "subjectAltName=$2"
                        cat tls.key tls.crt > tls-combined.pem
                        """,
                        "sh",
                        tls.toString(),
                        names));
        return Files.writeString(
                directory.resolve("client.properties"),
                """
                security.protocol=SASL_SSL
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="admin" password="%s";
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                """
                        .formatted(password, tls.resolve("ca.crt")));
    }
}
