package io.taffrail.faults;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * How clients reach a cluster.
 *
 * @param gateways such as {@code http://127.0.0.1:8080}
 * @param commandPrefix lets a client that is not a JVM resolve the nodes' names
 */
record Endpoints(
        String bootstrap, List<String> gateways, boolean hasTls, List<String> commandPrefix) {

    /** Adds the connection settings to those of a Kafka client. */
    Map<String, Object> kafka(Map<String, ?> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", bootstrap);
        all.put("security.protocol", hasTls ? "SSL" : "PLAINTEXT");
        return all;
    }

    KafkaProducer<String, String> producer(Map<String, ?> settings) {
        return new KafkaProducer<>(kafka(settings), new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(Map<String, ?> settings) {
        return new KafkaConsumer<>(
                kafka(settings), new StringDeserializer(), new StringDeserializer());
    }

    FailoverHttpClient http() {
        return new FailoverHttpClient(gateways);
    }

    /** The gateways in rotation. */
    String gateway(int turn) {
        return gateways.get(turn % gateways.size());
    }
}
