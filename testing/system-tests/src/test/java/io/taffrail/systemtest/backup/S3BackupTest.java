package io.taffrail.systemtest.backup;

import io.taffrail.systemtest.cluster.FaultRunTest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The same backups in a real S3 server, and backups during the fault run. */
@Tag("swarm")
@Tag("copies")
@Tag("alone")
class S3BackupTest extends BackupTest {

    private Seaweed server;

    @BeforeAll
    void startServer() throws Exception {
        server = new Seaweed(directory.resolve("s3"));
        System.setProperty("aws.accessKeyId", Seaweed.ACCESS_KEY);
        System.setProperty("aws.secretAccessKey", Seaweed.SECRET_KEY);
        System.setProperty("aws.disableEc2Metadata", "true");
    }

    @AfterAll
    void stopServer() {
        List.of("aws.accessKeyId", "aws.secretAccessKey").forEach(System::clearProperty);
        if (server != null) {
            server.close();
        }
    }

    @Override
    List<String> target() {
        return List.of("s3://bucket/some/prefix", "--s3-endpoint", server.endpoint());
    }

    @Test
    @Order(8)
    @Timeout(value = 14, unit = TimeUnit.MINUTES)
    void aBackupDuringFaultsHasEveryAcknowledgedRecord(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path cluster) {
        FaultRunTest.run(
                cluster,
                List.of(
                        "AWS_ACCESS_KEY_ID=" + Seaweed.ACCESS_KEY,
                        "AWS_SECRET_ACCESS_KEY=" + Seaweed.SECRET_KEY,
                        "AWS_EC2_METADATA_DISABLED=true",
                        "AWS_ENDPOINT_URL=" + server.endpoint()),
                1,
                "--tls on --rate 10 --seconds 1 --backup s3://bucket/faults --mix kill-leader,pause-3-controller,restart-gateway,purge");
    }
}
