package io.taffrail.deploy.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs the pods that the controller manager creates for a release, and reports their status. */
final class Kubelet {

    private final ControlPlane cluster;
    private final String release;
    private final @Nullable LocalPods processes;
    private final Map<String, Manifest> startedByUid = new HashMap<>();
    private long brokersDownMax;

    /**
     * @param processes null to run nothing, and to report every pod as ready
     */
    Kubelet(ControlPlane cluster, String release, @Nullable LocalPods processes) {
        this.cluster = cluster;
        this.release = release;
        this.processes = processes;
    }

    /** Returns the maximum number of brokers that were not ready at the same time. */
    long finishRollout() {
        brokersDownMax = 0;
        await().atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    List<Manifest> workloads = cluster.workloads(release);
                    synchronize();
                    assertThat(workloads).isNotEmpty().allMatch(Kubelet::isRolledOut);
                });
        return brokersDownMax;
    }

    private static boolean isRolledOut(Manifest workload) {
        return isObserved(workload)
                && List.of("replicas", "updatedReplicas", "readyReplicas").stream()
                        .allMatch(count ->
                                Objects.equals(
                                        workload.at("status", count),
                                        workload.at("spec", "replicas")));
    }

    static boolean isObserved(Manifest workload) {
        return Objects.equals(
                workload.at("status", "observedGeneration"), workload.at("metadata", "generation"));
    }

    /** Stops deleted pods, starts new ones, and reports changes of readiness. */
    void synchronize() throws Exception {
        List<Manifest> pods = cluster.objects(release, "pods").manifests();
        brokersDownMax =
                Math.max(
                        brokersDownMax,
                        pods.stream()
                                .filter(pod -> pod.component().equals("broker") && !isReported(pod))
                                .count());
        if (processes != null) {
            run(processes, pods);
        }
        for (Manifest pod : pods) {
            boolean isReady = processes == null || processes.isReady(workload(pod), ordinal(pod));
            if (isReady != isReported(pod)) {
                report(pod.name(), isReady);
            }
        }
    }

    private void run(LocalPods local, List<Manifest> pods) throws Exception {
        List<String> uids = pods.stream().map(Kubelet::uid).toList();
        for (Manifest pod : List.copyOf(startedByUid.values())) {
            if (!uids.contains(uid(pod))) {
                local.stop(workload(pod).toString(), ordinal(pod));
                startedByUid.remove(uid(pod));
            }
        }
        for (Manifest pod : pods) {
            if (startedByUid.putIfAbsent(uid(pod), pod) == null) {
                local.start(workload(pod), ordinal(pod), volume(pod));
            }
        }
    }

    /** Named by the claim's uid, so that a recreated claim is empty. */
    private String volume(Manifest pod) throws Exception {
        Object claim = pod.at("spec", "volumes", "data", "persistentVolumeClaim", "claimName");
        return claim == null
                ? uid(pod)
                : cluster.kubectl("get", "pvc", claim.toString(), "-o", "jsonpath={.metadata.uid}");
    }

    /** The pod's StatefulSet, with the template that this pod was created from. */
    private static Manifest workload(Manifest pod) {
        return new Manifest(
                Map.of(
                        "kind",
                        "StatefulSet",
                        "metadata",
                        Map.of(
                                "name",
                                pod.text("metadata", "ownerReferences", 0, "name"),
                                "labels",
                                Map.of("app.kubernetes.io/component", pod.component())),
                        "spec",
                        Map.of("template", pod.fields())));
    }

    private static int ordinal(Manifest pod) {
        return Integer.parseInt(pod.text("metadata", "labels", "apps.kubernetes.io/pod-index"));
    }

    static String uid(Manifest object) {
        return object.text("metadata", "uid");
    }

    private static boolean isReported(Manifest pod) {
        return pod.text("status", "conditions", 0, "status").equals("True");
    }

    /** Has no effect if the pod has been deleted. */
    void report(String pod, boolean isReady) throws Exception {
        cluster.tryKubectl(
                "patch",
                "pod",
                pod,
                "--subresource=status",
                "--type=merge",
                "-p",
                """
                {"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "%s", "lastTransitionTime": "%s"}]}}
                """
                        .formatted(
                                isReady ? "True" : "False",
                                Instant.now().truncatedTo(ChronoUnit.SECONDS)));
    }
}
