package io.taffrail.bench.producer;

import io.taffrail.bench.Server;
import io.taffrail.bench.Trial;
import java.util.Objects;
import java.util.Properties;

/** The megabytes per second of Kafka's producer with its defaults, on six partitions. */
public final class ProducerTrial implements Trial {
    private final Clients clients;

    /**
     * @param traffic in the syntax of {@code bench/producer --loads}
     */
    public ProducerTrial(Server server, String traffic) throws Exception {
        clients = new Clients(server, Traffic.parse(traffic), new Properties(), 6, 1);
    }

    @Override
    public double round() throws Exception {
        return Objects.requireNonNull(clients.round(1).get("MB/s"));
    }

    @Override
    public void end() throws Exception {
        clients.deleteTopic();
    }
}
