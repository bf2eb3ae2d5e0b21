package io.taffrail.deploy.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pods that run the command line: mirrors, backups and the set-up. */
class CommandPodsTest {

    private static final Map<String, Object> MIRROR =
            Map.of("mirror.enabled", true, "mirror.source", "old:9092");
    private static final Map<String, Object> SECURED =
            Map.of("tls.enabled", true, "security.enabled", true, "security.secretName", "nodes");

    @SafeVarargs
    private static Chart with(Map<String, Object>... values) {
        var all = new HashMap<String, Object>();
        for (Map<String, Object> each : values) {
            all.putAll(each);
        }
        return Chart.set(all);
    }

    @Test
    void aJobAppliesTheSetupFileAfterEachRelease(@TempDir Path copy) throws IOException {
        assertThat(Chart.byDefault().names()).noneMatch(name -> name.contains("setup"));
        String file = "topics:\n  - name: ${TEAM}-orders\n";

        Chart chart =
                Chart.hooks(
                        copy,
                        Map.of(
                                "setup.file",
                                file,
                                "setup.prune[0]",
                                "pay-",
                                "setup.secretName",
                                "hooks",
                                "networkPolicy.enabled",
                                true));

        Manifest job = chart.get("Job", "t-setup");
        assertThat(chart.get("ConfigMap", "t-setup").text("data", "taffrail.yaml")).isEqualTo(file);
        assertThat(job.text("metadata", "annotations", "hook"))
                .isEqualTo("post-install,post-upgrade");
        assertThat(job.container("args").toString())
                .matches(
                        "\\[apply, /etc/taffrail/setup/taffrail.yaml, --http, http://t-gateway\\..*:8080, --prune=pay-]");
        assertThat(job.container("envFrom", 0, "secretRef", "name")).isEqualTo("hooks");
        assertThat(chart.get("NetworkPolicy", "t-gateway").text("spec", "ingress"))
                .contains("component=setup");
    }

    @Test
    void theSetupJobTrustsTheGatewaysAndAuthenticates(@TempDir Path copy) throws IOException {
        Map<String, Object> setup =
                new HashMap<>(Map.of("setup.file", "topics:", "tls.enabled", true));
        Manifest encrypted = Chart.hooks(copy, setup).get("Job", "t-setup");
        assertThat((String) encrypted.container("args", 3)).startsWith("https://");
        assertThat(encrypted.env("TAFFRAIL_SECURITY_TRUSTEDCAFILE"))
                .isEqualTo("/etc/taffrail/tls/ca.crt");
        assertThat(encrypted.container("volumeMounts", "authority", "mountPath"))
                .isEqualTo("/etc/taffrail/tls");

        assertThatThrownBy(() -> with(setup, SECURED))
                .hasMessageContaining("setup.userSecretName is empty");
        setup.putAll(SECURED);
        setup.put("setup.userSecretName", "ours");
        Manifest secured = Chart.hooks(copy, setup).get("Job", "t-setup");
        assertThat(secured.container("env", "SETUP_PASSWORD", "valueFrom", "secretKeyRef", "name"))
                .isEqualTo("ours");
    }

    @Test
    void aMirrorIsOptionalAndNeedsASource() {
        assertThat(Chart.byDefault().names()).noneMatch(name -> name.contains("mirror"));
        assertThatThrownBy(() -> Chart.set("mirror.enabled", true))
                .hasMessageContaining("mirror.source is empty");

        Chart chart = with(MIRROR, Map.of("networkPolicy.enabled", true));
        assertThat(chart.get("Deployment", "t-mirror").container("args"))
                .isEqualTo(List.of("mirror", "run", "--source", "old:9092"));
        for (String policy : List.of("t-broker", "t-gateway")) {
            assertThat(chart.get("NetworkPolicy", policy).text("spec", "ingress"))
                    .contains("component=mirror");
        }
    }

    @Test
    void aSecuredMirrorTakesBothClustersCredentialsFromSecrets() {
        assertThatThrownBy(() -> with(MIRROR, SECURED))
                .hasMessageContaining("mirror.userSecretName is empty");

        Manifest mirror =
                with(
                                MIRROR,
                                SECURED,
                                Map.of(
                                        "mirror.userSecretName",
                                        "ours",
                                        "mirror.sourceSecretName",
                                        "theirs"))
                        .get("Deployment", "t-mirror");
        assertThat(mirror.container("args", 5)).isEqualTo("/etc/taffrail/source/client.properties");
        assertThat(mirror.container("volumeMounts", "source", "mountPath"))
                .isEqualTo("/etc/taffrail/source");
        assertThat(mirror.pod("volumes", "source", "secret", "secretName")).isEqualTo("theirs");
        assertThat(mirror.container("env", "MIRROR_PASSWORD", "valueFrom", "secretKeyRef", "name"))
                .isEqualTo("ours");
        assertThat((String) mirror.container("command", 2)).contains("`escaped MIRROR_PASSWORD`");
        assertThat((String) mirror.env("CLIENT_PROPERTIES")).contains("security.protocol=SASL_SSL");
        // The image's own value would override the file in `kubectl exec`.
        assertThat((String) mirror.env("CLIENT_PROPERTIES"))
                .contains("bootstrap.servers=" + mirror.env("TAFFRAIL_BROKERS") + "\n");
        assertThat(mirror.pod("volumes", "authority", "secret", "items"))
                .hasToString("[{key=ca.crt, path=ca.crt}]");
    }

    @Test
    void aMirrorTakesJarsOptionsAndAnIdentityForItsLoginModule() {
        Manifest mirror =
                with(
                                MIRROR,
                                Map.of(
                                        "mirror.jarsVolume.persistentVolumeClaim.claimName", "iam",
                                        "mirror.env[0].name", "TAFFRAIL_JAVA_OPTS",
                                        "mirror.env[0].value", "-Dregion",
                                        "mirror.serviceAccountName", "reader"))
                        .get("Deployment", "t-mirror");

        assertThat(mirror.env("CLASSPATH"))
                .isEqualTo(mirror.container("volumeMounts", "jars", "mountPath") + "/*");
        assertThat(mirror.pod("volumes", "jars", "persistentVolumeClaim", "claimName"))
                .isEqualTo("iam");
        assertThat(mirror.env("TAFFRAIL_JAVA_OPTS")).isEqualTo("-Dregion");
        assertThat(mirror.pod("serviceAccountName")).isEqualTo("reader");
    }

    @Test
    void aSecuredBackupHasItsUserItsKeyAndItsVolume() {
        Manifest schedule =
                with(
                                SECURED,
                                Map.of(
                                        "backup.enabled",
                                        true,
                                        "backup.target",
                                        "file:///backups",
                                        "backup.volume.persistentVolumeClaim.claimName",
                                        "kept",
                                        "backup.secretName",
                                        "key",
                                        "backup.userSecretName",
                                        "ours"))
                        .get("CronJob", "t-backup");
        var job = new Manifest((Map<?, ?>) schedule.at("spec", "jobTemplate"));

        assertThat(job.container("args"))
                .isEqualTo(List.of("backup", "create", "file:///backups", "--keep", "7d"));
        assertThat(job.container("envFrom", 0, "secretRef", "name")).isEqualTo("key");
        assertThat(job.container("env", "BACKUP_USER", "valueFrom", "secretKeyRef", "name"))
                .isEqualTo("ours");
        assertThat(job.container("volumeMounts", "backups", "mountPath")).isEqualTo("/backups");
        assertThat(job.container("volumeMounts", "authority", "mountPath"))
                .isEqualTo("/etc/taffrail/tls");
        assertThat(job.pod("volumes", "backups", "persistentVolumeClaim", "claimName"))
                .isEqualTo("kept");
    }

    @Test
    void removedSectionsGiveTheSameManifests(@TempDir Path directory) throws IOException {
        Path values =
                Files.writeString(
                        directory.resolve("values.yaml"),
                        "{backup: null, mirror: null, tieredStorage: null, networkPolicy: {enabled: true}}");

        assertThat(Chart.with(values)).isEqualTo(Chart.set("networkPolicy.enabled", true));
    }
}
