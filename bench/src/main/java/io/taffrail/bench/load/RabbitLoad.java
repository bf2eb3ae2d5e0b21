package io.taffrail.bench.load;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import io.taffrail.bench.LoadOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The counterpart of {@link QueueLoad}: fills a RabbitMQ quorum queue on loopback, drains it, and
 * prints {@code records_per_s=…}. Workers acknowledge a batch at a time and prefetch a second one.
 * AMQP does not confirm acknowledgements, so a record counts when it arrives.
 */
public final class RabbitLoad {

    private static final String QUEUE = "jobs";
    private static final int UNCONFIRMED_MAX = 5_000;
    private static final int WAIT_S = 300;

    private RabbitLoad() {}

    public static void main(String[] args)
            throws IOException, TimeoutException, InterruptedException {
        var options = new LoadOptions(args, "port", "records", "workers", "batch");
        int records = options.count("records", 1);
        var factory = new ConnectionFactory();
        factory.setHost("127.0.0.1");
        factory.setPort(options.count("port", 1));
        List<Connection> connections = new ArrayList<>();
        try {
            List<Channel> workers = new ArrayList<>();
            for (int i = 0; i < options.count("workers", 1); i++) {
                connections.add(factory.newConnection());
                workers.add(connections.getLast().createChannel());
            }
            fill(workers.getFirst(), records);
            var remaining = new CountDownLatch(records);
            long startNs = System.nanoTime();
            for (Channel worker : workers) {
                consume(worker, options.count("batch", 500), remaining);
            }
            if (!remaining.await(WAIT_S, TimeUnit.SECONDS)) {
                throw new IllegalStateException(remaining.getCount() + " records did not arrive");
            }
            System.out.printf(
                    "records_per_s=%.0f%n", records * 1e9 / (System.nanoTime() - startNs));
            workers.getFirst().queueDelete(QUEUE);
        } finally {
            connections.forEach(Connection::abort);
        }
    }

    private static void fill(Channel channel, int records)
            throws IOException, InterruptedException {
        channel.queueDeclare(QUEUE, true, false, false, Map.of("x-queue-type", "quorum"));
        channel.confirmSelect();
        byte[] job = new byte[QueueJobs.JOB_BYTES];
        for (int sent = 1; sent <= records; sent++) {
            channel.basicPublish("", QUEUE, MessageProperties.MINIMAL_PERSISTENT_BASIC, job);
            if (sent % UNCONFIRMED_MAX == 0 || sent == records) {
                channel.waitForConfirmsOrDie();
            }
        }
    }

    private static void consume(Channel channel, int batch, CountDownLatch remaining)
            throws IOException {
        channel.basicQos(2 * batch);
        channel.basicConsume(
                QUEUE,
                false,
                (_, delivery) -> {
                    long tag = delivery.getEnvelope().getDeliveryTag();
                    if (tag % batch == 0) {
                        channel.basicAck(tag, true);
                    }
                    remaining.countDown();
                },
                _ -> {});
    }
}
