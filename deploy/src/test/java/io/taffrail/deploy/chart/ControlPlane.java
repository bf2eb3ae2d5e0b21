package io.taffrail.deploy.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.deploy.containers.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.yaml.snakeyaml.Yaml;

/**
 * A real kube-apiserver and etcd on loopback, with helm and kubectl that use only their kubeconfig.
 * There is no kubelet. Tests start the controller manager, or report the status of workloads
 * themselves.
 */
final class ControlPlane implements AutoCloseable {

    static final String NAMESPACE = "here";
    static final Duration LIMIT = Duration.ofMinutes(3);

    private final Path directory;
    private final Path kubeconfig;
    private final List<Process> processes = new ArrayList<>();

    ControlPlane(Path directory) throws Exception {
        this.directory = Files.createDirectories(directory);
        this.kubeconfig = directory.resolve("kubeconfig");
        for (String program :
                List.of("etcd", "kube-apiserver", "kube-controller-manager", "helm", "kubectl")) {
            Assumptions.assumeTrue(
                    run("sh", "-c", "command -v " + program).exitCode() == 0,
                    "Missing program: " + program);
        }
        try {
            start();
        } catch (Exception | AssertionError e) {
            close();
            throw e;
        }
    }

    private void start() throws Exception {
        String etcd = "http://127.0.0.1:" + freePort();
        String peer = "http://127.0.0.1:" + freePort();
        int port = freePort();
        String token = UUID.randomUUID().toString();
        Path tokens =
                Files.writeString(directory.resolve("tokens"), token + ",test,1,system:masters\n");
        Path key = directory.resolve("accounts.key");
        succeeded(run("openssl", "genrsa", "-out", key.toString(), "2048"));
        Files.writeString(
                kubeconfig,
                """
                apiVersion: v1
                kind: Config
                current-context: test
                clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: apiserver.crt}}]
                users: [{name: test, user: {token: "%s"}}]
                contexts: [{name: test, context: {cluster: test, user: test}}]
                """
                        .formatted(port, token));
        launch(
                "etcd",
                "--data-dir=" + directory.resolve("etcd"),
                "--unsafe-no-fsync",
                "--listen-client-urls=" + etcd,
                "--advertise-client-urls=" + etcd,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer);
        Process server =
                launch(
                        "kube-apiserver",
                        "--etcd-servers=" + etcd,
                        "--bind-address=127.0.0.1",
                        "--advertise-address=127.0.0.1",
                        "--secure-port=" + port,
                        "--endpoint-reconciler-type=none",
                        "--cert-dir=" + directory,
                        "--token-auth-file=" + tokens,
                        "--authorization-mode=RBAC",
                        "--service-cluster-ip-range=10.96.0.0/16",
                        "--service-account-issuer=https://127.0.0.1",
                        "--service-account-key-file=" + key,
                        "--service-account-signing-key-file=" + key);
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .failFast(
                        "kube-apiserver has exited",
                        () ->
                                assertThat(server.isAlive())
                                        .as(
                                                Files.readString(
                                                        directory.resolve("kube-apiserver.log")))
                                        .isTrue())
                .until(() -> tryKubectl("get", "--raw", "/readyz").exitCode() == 0);
        kubectl("create", "namespace", NAMESPACE);
        kubectl("label", "namespace", NAMESPACE, "pod-security.kubernetes.io/warn=restricted");
    }

    /** Starts the controllers that create and delete pods and claims. */
    Process startControllerManager() throws IOException {
        return launch(
                "kube-controller-manager",
                "--kubeconfig=" + kubeconfig,
                "--secure-port=0",
                "--leader-elect=false",
                "--controllers=statefulset,deployment,replicaset,garbagecollector,pvc-protection");
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private Process launch(String... command) throws IOException {
        Process process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve(command[0] + ".log").toFile())
                        .start();
        processes.addFirst(process);
        return process;
    }

    /** Installs or upgrades a release with the chart's defaults and these values. */
    Shell upgrade(String release, String values) throws Exception {
        return helm(
                "upgrade",
                "--install",
                release,
                Chart.HOME.toString(),
                "--reset-values",
                "--set",
                values);
    }

    Shell helm(String... arguments) throws Exception {
        return client("helm", arguments);
    }

    String kubectl(String... arguments) throws Exception {
        return succeeded(tryKubectl(arguments));
    }

    Shell tryKubectl(String... arguments) throws Exception {
        return client("kubectl", arguments);
    }

    private Shell client(String program, String... arguments) throws Exception {
        return run(
                Stream.concat(
                                Stream.of(
                                        program,
                                        "--kubeconfig",
                                        kubeconfig.toString(),
                                        "--namespace",
                                        NAMESPACE),
                                Stream.of(arguments))
                        .toArray(String[]::new));
    }

    /**
     * Without the caller's environment, whose HELM_KUBE… variables would override the kubeconfig.
     */
    Shell run(String... command) throws Exception {
        Stream<String> isolated =
                Stream.of(
                        "env",
                        "-i",
                        "PATH=" + System.getenv("PATH"),
                        "HOME=" + directory,
                        "KUBECONFIG=" + kubeconfig);
        return Shell.run(
                Map.of(),
                LIMIT,
                Stream.concat(isolated, Stream.of(command)).toArray(String[]::new));
    }

    /** The objects of a release as the API server has them. */
    Chart objects(String release, String kinds) throws Exception {
        Map<String, List<Map<?, ?>>> list =
                new Yaml()
                        .load(
                                kubectl(
                                        "get",
                                        kinds,
                                        "-l",
                                        "app.kubernetes.io/instance=" + release,
                                        "-o",
                                        "yaml"));
        return new Chart(list.get("items").stream().map(Manifest::new).toList());
    }

    List<Manifest> workloads(String release) throws Exception {
        return objects(release, "statefulsets,deployments").workloads();
    }

    /** Reports all pods as updated and ready, as the controller manager would. */
    void finishRollout(String release) throws Exception {
        for (Manifest workload : workloads(release)) {
            kubectl(
                    "patch",
                    workload.kind(),
                    workload.name(),
                    "--subresource=status",
                    "--type=merge",
                    "-p",
                    "{\"status\":{\"observedGeneration\":%s,\"replicas\":%2$s,\"updatedReplicas\":%2$s,\"readyReplicas\":%2$s}}"
                            .formatted(
                                    workload.at("metadata", "generation"),
                                    workload.at("spec", "replicas")));
        }
    }

    static String succeeded(Shell done) {
        assertThat(done.exitCode()).as(done.output()).isZero();
        return done.output();
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
