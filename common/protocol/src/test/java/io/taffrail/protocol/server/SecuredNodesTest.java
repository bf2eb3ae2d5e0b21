package io.taffrail.protocol.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.AccessSettings;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.security.NodeSecret;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.security.NodeTrust;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.FrameWriter;
import io.taffrail.protocol.wire.RegionRecords;
import java.io.RandomAccessFile;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes against each kind of listener. */
@Tag("slow")
class SecuredNodesTest extends SecuredListener {

    @Test
    void recordsFromAFileReachATlsClient() throws Exception {
        byte[] bytes = new byte[5_000_000];
        new Random(5).nextBytes(bytes);
        Path file = Files.write(directory.resolve("segment"), bytes);
        listen(encrypted("SSL"));
        try (FileChannel segment = FileChannel.open(file);
                NodeClient node = node(security)) {
            records = new RegionRecords(segment, 1_000, 4_900_000);
            for (int i = 0; i < 3; i++) {
                var response =
                        node.send(address(), new FetchRequestData(), FetchResponseData.class)
                                .get(30, TimeUnit.SECONDS);
                var partition = response.responses().getFirst().partitions().getFirst();
                assertThat(((MemoryRecords) partition.records()).buffer())
                        .isEqualTo(ByteBuffer.wrap(bytes, 1_000, 4_900_000));
            }
        }
    }

    @Test
    void aTlsClientThatStopsReadingHoldsOneChunkAndNoResponseMemory() throws Exception {
        SharedPool pieces = NodeMemory.OF_PROCESS.pool(NodeMemory.Use.ENCRYPTED_RECORDS);
        SharedPool responses = NodeMemory.OF_PROCESS.pool(NodeMemory.Use.RESPONSES);
        long responseBytes = responses.takenBytes();
        listen(encrypted("SSL"));
        var context =
                SslContextBuilder.forClient()
                        .sslProvider(SslProvider.JDK)
                        .trustManager(authority.certificate().toFile())
                        .build();
        ByteBuf request =
                (ByteBuf)
                        FrameWriter.request(
                                        UnpooledByteBufAllocator.DEFAULT,
                                        ApiCatalog.get(ApiKeys.FETCH.id),
                                        (short) 13,
                                        1,
                                        "app",
                                        new FetchRequestData())
                                .getFirst();
        try (var segment = new RandomAccessFile(directory.resolve("sparse").toFile(), "rw");
                Socket socket =
                        ((JdkSslContext) context)
                                .context()
                                .getSocketFactory()
                                .createSocket("localhost", server.port())) {
            segment.setLength(500_000_000);
            records = new RegionRecords(segment.getChannel(), 0, 500_000_000);
            socket.getOutputStream().write(ByteBufUtil.getBytes(request));
            request.release();

            await().until(() -> pieces.takenBytes() > 0);
            socket.getInputStream().skipNBytes(20_000_000);
            assertThat(pieces.takenBytes()).isLessThanOrEqualTo(64 * 1024);
            assertThat(responses.takenBytes()).isLessThanOrEqualTo(responseBytes);
        }
        await().until(() -> pieces.takenBytes() == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"})
    void aNodeAuthenticatesAtEachListener(String protocol) throws Exception {
        listen(encrypted(protocol));
        try (NodeClient node = node(security)) {
            assertThat(nameOf(node)).isEqualTo("Node:broker-7");
        }
    }

    @Test
    void aClientCannotUseTheConnectionsReservedForNodes() throws Exception {
        rules = new AccessRules(new AccessSettings(true, Set.of(), false), AccessImage.EMPTY);
        listen(encrypted("PLAINTEXT"));
        try (var imitator = new NodeClient(ClientConfig.named("broker-7"))) {
            assertThat(nameOf(imitator)).isEqualTo("User:ANONYMOUS");
        }

        server.limitConnections(_ -> 1);

        try (var imitator = new NodeClient(ClientConfig.named("broker-7"));
                NodeClient node = node(security)) {
            assertThatThrownBy(() -> nameOf(imitator))
                    .hasMessageContaining("closed the connection");
            assertThat(nameOf(node)).isEqualTo("Node:broker-7");
        }
    }

    @Test
    void aPeerWithAnotherSecretIsNotANode() throws Exception {
        listen(encrypted("PLAINTEXT"));
        var other = new NodeTrust(NodeSecret.random(), null, false);
        try (var strange = new NodeSecurity(Map.of(), other, Clock.system(), () -> users);
                NodeClient node = node(strange)) {
            assertThatThrownBy(() -> nameOf(node))
                    .hasMessageContaining("its node secret differs from this node's");
        }
    }

    /** Each node is restarted once in transition mode, and once more without it. */
    @Test
    void nodesKeepCommunicatingWhileAClusterIsSecured() throws Exception {
        Map<String, String> secured = encrypted("SASL_SSL");
        var changing = new NodeTrust(secret, null, true);
        var done = new NodeTrust(secret, null, false);
        try (var before = new NodeSecurity(Map.of(), NodeTrust.NONE, Clock.system(), () -> users);
                var during = new NodeSecurity(secured, changing, Clock.system(), () -> users);
                var after = new NodeSecurity(secured, done, Clock.system(), () -> users)) {
            listen(Map.of(), NodeTrust.NONE);
            assertThat(namesOf(before, during)).containsOnly("User:ANONYMOUS");
            stop();
            listen(secured, changing);
            assertThat(namesOf(before)).containsOnly("Node:unsigned");
            assertThat(namesOf(during, after)).containsOnly("Node:broker-7");
            stop();
            listen(secured, done);
            assertThat(namesOf(during, after)).containsOnly("Node:broker-7");
        }
    }

    /** In transition mode, then with another secret, then without transition mode. */
    @Test
    void nodesKeepCommunicatingWhileTheirSecretIsRotated() throws Exception {
        Map<String, String> secured = encrypted("SASL_SSL");
        var old = new NodeTrust(secret, null, true);
        var other = new NodeTrust(NodeSecret.random(), null, true);
        try (var before = new NodeSecurity(secured, old, Clock.system(), () -> users);
                var after = new NodeSecurity(secured, other, Clock.system(), () -> users)) {
            listen(secured, old);
            assertThat(namesOf(after)).containsOnly("Node:unsigned");
            stop();
            listen(secured, other);
            assertThat(namesOf(before)).containsOnly("Node:unsigned");
            assertThat(namesOf(after)).containsOnly("Node:broker-7");
        }
    }

    private Set<String> namesOf(NodeSecurity... nodes) throws Exception {
        var names = new java.util.HashSet<String>();
        for (NodeSecurity each : nodes) {
            try (NodeClient node = node(each)) {
                names.add(nameOf(node));
            }
        }
        return names;
    }
}
