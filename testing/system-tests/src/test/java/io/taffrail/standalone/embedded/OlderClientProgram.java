package io.taffrail.standalone.embedded;

import org.apache.kafka.clients.producer.KafkaProducer;

/** A test process that exits without closing its cluster, as when a debugger stops it. */
final class OlderClientProgram {

    private OlderClientProgram() {}

    public static void main(String[] arguments) throws Exception {
        EmbeddedOptions options = EmbeddedOptions.defaults().withTopics("orders").withPartitions(3);
        EmbeddedCluster cluster = EmbeddedCluster.start(options);
        new OrdersTest().anOrderThatWasSentCanBeRead(cluster);
        System.out.println(
                "client="
                        + KafkaProducer.class.getProtectionDomain().getCodeSource().getLocation());
        System.out.println("files=" + cluster.dataDirectory().getParent());
        Runtime.getRuntime().halt(0);
    }
}
