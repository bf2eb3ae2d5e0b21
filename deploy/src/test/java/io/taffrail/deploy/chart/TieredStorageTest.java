package io.taffrail.deploy.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How the brokers reach their object store. */
class TieredStorageTest {

    @Test
    void withoutAUrlNoPodMentionsAStore() {
        assertThat(Chart.byDefault().workloads())
                .noneMatch(each ->
                        each.fields().toString().matches("(?s).*(TAFFRAIL_STORAGE|envFrom).*"));
    }

    @Test
    void onlyBrokersReceiveTheSettingsAndTheSecrets() {
        Chart chart = Chart.with(Chart.EVERYTHING);
        Manifest broker = chart.get("StatefulSet", "t-broker");

        assertThat(broker.env("TAFFRAIL_STORAGE_URL")).isEqualTo("s3://records/tiers");
        assertThat(broker.env("TAFFRAIL_STORAGE_S3ENDPOINT")).isEqualTo("https://s3.example.org");
        assertThat(broker.env("TAFFRAIL_STORAGE_S3REGION")).isNull();
        assertThat(broker.container("envFrom", 0, "secretRef", "name")).isEqualTo("storage");
        assertThat(broker.env("TAFFRAIL_STORAGE_S3CAFILE"))
                .isEqualTo(broker.container("volumeMounts", "storage-ca", "mountPath") + "/ca.crt");
        assertThat(broker.pod("volumes", "storage-ca", "secret", "secretName"))
                .isEqualTo("storage-ca");
        assertThat(chart.workloads())
                .filteredOn(each ->
                        each.fields().toString().matches("(?s).*(TAFFRAIL_STORAGE|envFrom).*"))
                .containsExactly(broker);
    }

    @Test
    void theBrokersOwnAccountCanStillReadTheRack() {
        Chart chart =
                Chart.set(
                        Map.of(
                                "tieredStorage.url", "s3://records",
                                "tieredStorage.credentials", "web_identity",
                                "tieredStorage.serviceAccountName", "uploader",
                                "rack.enabled", true));

        assertThat(chart.workloads())
                .allSatisfy(each ->
                        assertThat(each.pod("serviceAccountName"))
                                .isEqualTo(each.component().equals("broker") ? "uploader" : "t"));
        assertThat(chart.get("StatefulSet", "t-broker").env("TAFFRAIL_STORAGE_S3CREDENTIALS"))
                .isEqualTo("web_identity");
        assertThat(
                        chart.get("ClusterRoleBinding", "here-t-rack")
                                .at("subjects", "uploader", "namespace"))
                .isEqualTo("here");
    }

    @Test
    void aDirectoryIsOnASharedVolume() {
        Manifest broker =
                Chart.set(
                                Map.of(
                                        "tieredStorage.url", "file:///tiers",
                                        "tieredStorage.volume.persistentVolumeClaim.claimName",
                                                "shared"))
                        .get("StatefulSet", "t-broker");

        assertThat(broker.container("volumeMounts", "tiers", "mountPath")).isEqualTo("/tiers");
        assertThat(broker.pod("volumes", "tiers", "persistentVolumeClaim", "claimName"))
                .isEqualTo("shared");
    }

    @Test
    void aStoreThatBrokersCouldNotUseIsRejected() {
        assertThatThrownBy(() -> Chart.set("tieredStorage.url", "s3://records"))
                .hasMessageContaining("tieredStorage.secretName is empty");
        assertThatThrownBy(() -> Chart.set("tieredStorage.url", "file:///tiers"))
                .hasMessageContaining("tieredStorage.volume is empty");
        for (String url : List.of("s3://key:secret@records", "file:///var/lib/taffrail")) {
            assertThatThrownBy(() -> Chart.set("tieredStorage.url", url))
                    .hasMessageContaining("the schema");
        }
    }
}
