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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The procedures of docs/guides/kubernetes.md, with a real controller manager. */
@Tag("swarm")
@Tag("kubernetes")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class RolloutTest {

    /** `helm package` of that release. */
    private static final String RELEASED =
            Path.of("src/test/resources/chart-fef89dac.tgz").toAbsolutePath().toString();

    private static final String CURRENT = Chart.HOME.toString();
    private static final String GATEWAY =
            "http://" + LocalPods.address("StatefulSet/t-gateway", 0) + ":8080";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path directory;

    private static ControlPlane cluster;
    private static Process controllerManager;

    @BeforeAll
    static void start() throws Exception {
        cluster = new ControlPlane(directory.resolve("plane"));
        controllerManager = cluster.startControllerManager();
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    open    | settings.log\\.dirs=/data,settings.server\\.port=http
                    secured | tls.enabled=true,security.enabled=true,security.secretName=n,external.enabled=true,networkPolicy.enabled=true
                    """)
    void theReleasedChartUpgradesInPlace(String release, String values) throws Exception {
        String kinds = "statefulsets,deployments,services,persistentvolumeclaims";
        var kubelet = new Kubelet(cluster, release, null);
        succeeded(cluster.helm("install", release, RELEASED, "--set", values));
        kubelet.finishRollout();
        Map<String, String> before = uids(release, kinds);

        succeeded(
                cluster.helm(
                        "upgrade", release, CURRENT, "--reuse-values", "--set", "image.tag=new"));

        assertThat(kubelet.finishRollout()).isEqualTo(1);
        assertThat(cluster.objects(release, "pods").manifests())
                .allMatch(pod -> pod.text("spec", "containers", 0, "image").endsWith(":new"));
        succeeded(cluster.upgrade(release, values + ",updateStrategy=OnDelete"));
        assertThat(uids(release, kinds)).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    image  | image.repository=wrong | image.repository=right
                    class  | broker.storage.className=wrong,controller.storage.className=wrong | broker.storage.className=right
                    size   | broker.storage.size=100Ti | broker.storage.size=1Gi
                    secret | tls.enabled=true,security.enabled=true,security.secretName=wrong | tls.enabled=true,security.enabled=true,security.secretName=right
                    memory | controller.resources.requests.memory=300Mi,controller.resources.limits.memory=300Mi | controller.resources.limits.memory=1Gi
                    """)
    void aFailedInstallIsCorrectedWithTheCommandsOfTheErrorMessage(
            String release, String wrong, String right) throws Exception {
        assertThat(
                        cluster.helm(
                                        "install",
                                        release,
                                        CURRENT,
                                        "--set",
                                        wrong,
                                        "--wait",
                                        "--timeout",
                                        "1s")
                                .exitCode())
                .isNotZero();
        soon().until(() -> uids(release, "pods").size() == 8);

        followTheRejection(release, right);

        assertStartsWithout(release, "wrong", "100Ti", "300Mi");
    }

    @Test
    void claimsWithoutAVolumeDoNotOutliveAReinstallWithAnotherClassButOthersDo() throws Exception {
        succeeded(cluster.upgrade("again", "broker.storage.className=wrong"));
        soon().until(() -> uids("again", "pods").size() == 8);
        cluster.kubectl(
                "patch",
                "pvc",
                "data-again-controller-0",
                "--subresource=status",
                "--type=merge",
                "-p",
                "{\"status\":{\"phase\":\"Bound\"}}");
        String bound = "PersistentVolumeClaim/data-again-controller-0";
        String uid = uids("again", "pvc").get(bound);
        assertRejected(
                "again", "controller.storage.className=other", "existing volumes keep their class");
        succeeded(cluster.helm("uninstall", "again"));

        followTheRejection(
                "again", "broker.storage.className=right,controller.storage.className=other");

        assertStartsWithout("again", "wrong");
        assertThat(uids("again", "pvc")).containsEntry(bound, uid);
    }

    private static void followTheRejection(String release, String values) throws Exception {
        Shell rejected = cluster.upgrade(release, values);
        List<String> commands =
                rejected.output()
                        .lines()
                        .map(String::strip)
                        .filter(line -> line.startsWith("kubectl"))
                        .toList();
        assertThat(commands).as(rejected.output()).isNotEmpty();
        succeeded(cluster.run("sh", "-ec", String.join("\n", commands)));
        succeeded(cluster.upgrade(release, values));
    }

    /** No pod is reported as ready, so none may wait for another. */
    private static void assertStartsWithout(String release, String... wrongValues) {
        soon().untilAsserted(() -> {
            List<Manifest> objects =
                    cluster.objects(release, "pods,pvc").manifests().stream()
                            .filter(each ->
                                    !each.text("metadata", "ownerReferences", 0, "kind")
                                            .equals("ReplicaSet"))
                            .toList();
            assertThat(objects)
                    .hasSizeGreaterThanOrEqualTo(12)
                    .allSatisfy(each ->
                            assertThat(each.at("spec").toString()).doesNotContain(wrongValues));
        });
    }

    @Test
    void aPodThatIsDownGetsNewValuesWhileTheOthersRun() throws Exception {
        Kubelet kubelet = install("down");
        kubelet.report("down-broker-0", false);
        assertRejected("down", "broker.heap=300m", "Pod down-broker-0 is not ready");

        Map<String, String> before = uids("down", "pods");
        succeeded(cluster.upgrade("down", "broker.heap=300m,updateStrategy=OnDelete"));
        awaitObserved("down");
        assertThat(uids("down", "pods")).isEqualTo(before);

        cluster.kubectl("delete", "pod", "down-broker-0", "--wait=false");
        awaitHeap("down", 0, "300m");
        kubelet.report("down-broker-0", true);
        succeeded(cluster.upgrade("down", "broker.heap=300m"));

        assertThat(kubelet.finishRollout()).isEqualTo(1);
        awaitHeap("down", 1, "300m");
    }

    @Test
    void aStuckRolloutCanBeFixedAndARunningOneCanOnlyBeStopped() throws Exception {
        Kubelet kubelet = install("roll");
        succeeded(cluster.upgrade("roll", "broker.heap=1m"));
        awaitHeap("roll", 2, "1m");
        succeeded(cluster.upgrade("roll", "broker.heap=300m"));
        awaitHeap("roll", 2, "300m");

        // Without the controller manager, the state between two restarts persists.
        controllerManager.destroyForcibly().waitFor();
        Map<String, String> before = uids("roll", "pods");
        try {
            kubelet.report("roll-broker-2", true);
            assertRejected("roll", "broker.heap=400m", "roll-broker is still rolling out");
            succeeded(cluster.upgrade("roll", "broker.heap=400m,updateStrategy=OnDelete"));
        } finally {
            controllerManager = cluster.startControllerManager();
        }
        awaitObserved("roll");
        assertThat(uids("roll", "pods")).isEqualTo(before);

        succeeded(cluster.upgrade("roll", "broker.heap=400m"));
        assertThat(kubelet.finishRollout()).isEqualTo(1);
        awaitHeap("roll", 0, "400m");
    }

    @Test
    void scalingDownAndReinstallingLoseNoRecord() throws Exception {
        String values =
                Files.writeString(
                                directory.resolve("values.yaml"),
                                """
                                rack: {enabled: false}
                                gateway: {kind: StatefulSet, replicas: 1}
                                settings:
                                  offsets.topic.num.partitions: "2"
                                  # All pods share the CPUs of one machine.
                                  broker.session.timeout.ms: "15000"
                                """)
                        .toString();
        String large = "broker.replicas=4,controller.replicas=5";
        String small = "broker.removed={3},controller.removed={3,4}";
        try (var pods = new LocalPods(directory)) {
            var kubelet = new Kubelet(cluster, "t", pods);
            succeeded(cluster.helm("install", "t", RELEASED, "-f", values, "--set", large));
            kubelet.finishRollout();
            // With one replica of each partition, broker 3 has the only copy of some records.
            taffrail(pods, "topic create kept -p 4 -r 1");
            List<String> records = produce("before");

            taffrail(pods, "broker decommission 3");
            taffrail(pods, "controller remove 4");
            taffrail(pods, "controller remove 3");
            soon().untilAsserted(() -> {
                kubelet.synchronize();
                succeeded(cluster.helm("upgrade", "t", CURRENT, "-f", values, "--set", small));
            });
            assertThat(kubelet.finishRollout()).isEqualTo(1);
            cluster.kubectl(
                    "delete",
                    "pvc",
                    "data-t-broker-3",
                    "data-t-controller-3",
                    "data-t-controller-4");
            records.addAll(produce("after"));

            succeeded(cluster.helm("uninstall", "t"));
            soon().until(() -> uids("t", "pods").isEmpty());
            kubelet.synchronize();
            succeeded(cluster.helm("install", "t", CURRENT, "-f", values, "--set", small));
            kubelet.finishRollout();

            assertThat(taffrail(pods, "consume kept -o start -e").lines())
                    .filteredOn(line -> line.matches("(before|after)-.*"))
                    .containsExactlyInAnyOrderElementsOf(records);
        }
    }

    /** Writes to every partition, and returns the acknowledged values. */
    private static List<String> produce(String prefix) throws Exception {
        List<String> values =
                IntStream.range(0, 40)
                        .mapToObj(number -> prefix + "-" + number)
                        .collect(Collectors.toCollection(ArrayList::new));
        for (int i = 0; i < values.size(); i++) {
            String url = GATEWAY + "/topics/kept/records?partition=" + i % 4;
            succeeded(cluster.run("curl", "-sS", "--fail-with-body", "-d", values.get(i), url));
        }
        return values;
    }

    private static String taffrail(LocalPods pods, String command) throws Exception {
        return succeeded(pods.taffrail((command + " --http " + GATEWAY).split(" ")));
    }

    private static Kubelet install(String release) throws Exception {
        succeeded(cluster.upgrade(release, "broker.replicas=3"));
        var kubelet = new Kubelet(cluster, release, null);
        kubelet.finishRollout();
        return kubelet;
    }

    private static void assertRejected(String release, String values, String message)
            throws Exception {
        Shell upgrade = cluster.upgrade(release, values);
        assertThat(upgrade.exitCode()).as(upgrade.output()).isNotZero();
        assertThat(upgrade.output()).contains(message);
    }

    private static Map<String, String> uids(String release, String kinds) throws Exception {
        return cluster.objects(release, kinds).manifests().stream()
                .collect(Collectors.toMap(Manifest::toString, Kubelet::uid));
    }

    private static void awaitObserved(String release) {
        soon().until(() -> cluster.workloads(release).stream().allMatch(Kubelet::isObserved));
    }

    private static void awaitHeap(String release, int broker, String heap) {
        soon().untilAsserted(() ->
                assertThat(
                                cluster.objects(release, "pods")
                                        .get("Pod", release + "-broker-" + broker)
                                        .at(
                                                "spec",
                                                "containers",
                                                0,
                                                "env",
                                                "TAFFRAIL_HEAP",
                                                "value"))
                        .isEqualTo(heap));
    }

    private static ConditionFactory soon() {
        return await().atMost(ControlPlane.LIMIT).pollInterval(Duration.ofSeconds(1));
    }
}
