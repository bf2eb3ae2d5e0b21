package io.taffrail.gateway.rest;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.consume.GroupServices;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.link.ClusterHistory;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.ConditionalProducer;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.queue.QueueWorker;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.search.KeyPartitions;
import io.taffrail.gateway.search.Searches;
import io.taffrail.gateway.stream.Subscriptions;
import io.taffrail.gateway.table.OpenTransactions;
import io.taffrail.gateway.table.TableReader;
import io.taffrail.gateway.table.Tables;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.metrics.Buckets;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/**
 * Everything under {@code /topics}: calls the handler of a path and turns its exceptions into
 * answers. A plain servlet, because Spring MVC adds more time to a request than a record takes.
 */
public final class TopicsServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient ProduceEndpoint produce;
    private final transient ReadEndpoint read;
    private final transient TableEndpoint tables;
    private final transient QueueEndpoint queues;
    private final transient WebhookEndpoint webhooks;
    private final transient TableWrites tableWrites;
    private final transient ProxyProduce proxyProduce;
    private final transient ProxyTopics proxyTopics;
    private final transient SocketDoor sockets;
    private final transient Timer requestTime;
    private final transient Clock clock;

    /**
     * Upgrades a request to a WebSocket. An interface, since the sockets are in another package.
     */
    public interface SocketDoor {
        void upgrade(HttpCall call, String topics, boolean isProduce)
                throws IOException, ServletException;

        void upgradeWorker(HttpCall call, String topic, String group, QueueWorker.Options options)
                throws IOException, ServletException;
    }

    public TopicsServlet(
            WritePipeline pipeline,
            BatchingProducer producer,
            ConditionalProducer conditional,
            Subscriptions subscriptions,
            Tables tables,
            ClusterHistory history,
            GroupServices groups,
            QueueServices queues,
            WebhookEndpoint webhooks,
            SocketDoor sockets,
            HttpStreams streams,
            Clock clock,
            IntConsumer recordsIn,
            MeterRegistry meters) {
        this.requestTime =
                Timer.builder("taffrail.http.request")
                        .description(
                                "Duration of HTTP produce requests, from the first byte to the last")
                        .serviceLevelObjectives(Buckets.REQUESTS)
                        .register(meters);
        BodyReader bodies = pipeline.bodies();

        PartitionReader reader = subscriptions.fetches().reader();
        KnownSchemas schemas = subscriptions.fetches().schemas();
        this.produce = new ProduceEndpoint(pipeline, schemas, clock);
        var searches =
                new SearchEndpoint(
                        subscriptions,
                        new KeyPartitions(history, schemas),
                        new SearchStream.Services(
                                new Searches(reader, schemas, bodies.memory().reading()),
                                bodies.memory(),
                                groups.streams(),
                                subscriptions::image,
                                clock),
                        streams);
        this.read =
                new ReadEndpoint(subscriptions, groups, streams, bodies.memory(), searches, clock);
        var tableReader = new TableReader(tables, reader, schemas, Scheduler.SYSTEM);
        this.tables =
                new TableEndpoint(
                        subscriptions, tables, tableReader, bodies.memory(), searches, schemas);
        this.tableWrites =
                new TableWrites(
                        pipeline,
                        tableReader,
                        producer,
                        conditional,
                        recordsIn,
                        clock,
                        new OpenTransactions(reader, Scheduler.SYSTEM),
                        schemas);
        this.proxyProduce = new ProxyProduce(pipeline, schemas, clock);
        this.proxyTopics = new ProxyTopics(pipeline.topics(), reader);
        this.queues = new QueueEndpoint(queues, bodies, streams, sockets);
        this.webhooks = webhooks;
        this.sockets = sockets;
        this.clock = clock;
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        ServletAnswers.answer(request, response, this::route);
    }

    private void route(HttpCall call) throws IOException, InterruptedException, ServletException {
        List<String> path = call.segments();
        if (path.size() >= 3 && path.size() <= 5 && path.get(2).equals("queues")) {
            queues.route(call, path.get(1), path.subList(3, path.size()));
            return;
        }
        if (path.size() >= 3 && path.size() <= 5 && path.get(2).equals("webhooks")) {
            webhooks.route(call, path.get(1), path.subList(3, path.size()));
            return;
        }
        switch (path.size()) {
            case 1 -> {
                ServletAnswers.allow(call, "GET");
                proxyTopics.list(call);
            }
            case 2 -> topic(call, path.get(1));
            case 3 -> resource(call, path.get(1), path.get(2));
            case 4 -> {
                if (path.get(2).equals("table")) {
                    key(call, path.get(1), path.get(3));
                } else {
                    partition(call, path.get(1), path.get(2), number(path.get(3)));
                }
            }
            case 5 -> ofPartition(call, path.get(1), path.get(2), number(path.get(3)), path.get(4));
            case 6 -> record(call, path);
            default -> throw unknown(call);
        }
    }

    private void record(HttpCall call, List<String> path) throws IOException, InterruptedException {
        ServletAnswers.allow(call, "GET");
        if (!path.get(2).equals("partitions") || !path.get(4).equals("records")) {
            throw unknown(call);
        }
        read.record(call, path.get(1), number(path.get(3)), path.get(5));
    }

    private void topic(HttpCall call, String topic) throws IOException, InterruptedException {
        if (call.method().equals("POST")) {
            proxyProduce.post(call, topic, -1);
        } else {
            ServletAnswers.allow(call, "GET", "POST");
            proxyTopics.describe(call, topic);
        }
    }

    private void resource(HttpCall call, String topic, String resource)
            throws IOException, InterruptedException, ServletException {
        switch (resource) {
            case "records" -> records(call, topic);
            case "sse" -> {
                ServletAnswers.allow(call, "GET");
                read.events(call, topic);
            }
            case "table" -> {
                ServletAnswers.allow(call, "GET");
                tables.list(call, topic);
            }
            case "ws" -> sockets.upgrade(call, topic, false);
            case "produce" -> sockets.upgrade(call, topic, true);
            case "partitions" -> {
                ServletAnswers.allow(call, "GET");
                proxyTopics.partitions(call, topic);
            }
            default -> throw unknown(call);
        }
    }

    private void key(HttpCall call, String topic, String key)
            throws IOException, InterruptedException {
        switch (call.method()) {
            case "PUT" -> tableWrites.put(call, topic, key);
            case "DELETE" -> tableWrites.delete(call, topic, key);
            default -> {
                ServletAnswers.allow(call, "GET", "PUT", "DELETE");
                tables.record(call, topic, key);
            }
        }
    }

    private void records(HttpCall call, String topic) throws IOException, InterruptedException {
        switch (call.method()) {
            case "POST" -> {
                long startNs = clock.nanoTime();
                produce.post(call, topic);
                requestTime.record(clock.nanoTime() - startNs, TimeUnit.NANOSECONDS);
            }
            case "DELETE" -> produce.delete(call, topic);
            default -> {
                ServletAnswers.allow(call, "GET", "POST", "DELETE");
                read.records(call, topic);
            }
        }
    }

    private void partition(HttpCall call, String topic, String resource, int partition)
            throws IOException, InterruptedException {
        if (!resource.equals("partitions")) {
            throw unknown(call);
        }
        if (call.method().equals("POST")) {
            proxyProduce.post(call, topic, partition);
        } else {
            ServletAnswers.allow(call, "GET", "POST");
            proxyTopics.partition(call, topic, partition);
        }
    }

    private void ofPartition(
            HttpCall call, String topic, String resource, int partition, String what)
            throws IOException, InterruptedException {
        ServletAnswers.allow(call, "GET");
        boolean isKnown = resource.equals("partitions");
        if (isKnown && what.equals("records")) {
            read.partitionRecords(call, topic, partition);
        } else if (isKnown && what.equals("offsets")) {
            proxyTopics.offsets(call, topic, partition);
        } else {
            throw unknown(call);
        }
    }

    private static int number(String segment) {
        try {
            return Integer.parseUnsignedInt(segment);
        } catch (NumberFormatException e) {
            throw new ProblemException(
                    Problem.badRequest("partition " + segment + " is not a non-negative integer"));
        }
    }

    private static ProblemException unknown(HttpCall call) {
        return new ProblemException(
                Problem.notFound(
                        "no endpoint at "
                                + call.path()
                                + ": see /openapi.json for the available endpoints"));
    }
}
