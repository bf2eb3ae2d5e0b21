package io.taffrail.bench.producer;

import io.taffrail.bench.LoadOptions;
import io.taffrail.bench.Server;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.utils.Utils;

/**
 * Runs each load against each server in turn, and prints a line with the measure, the server and
 * the value for every round. A new process for each round would spend a third of a small machine on
 * compiling itself, which hides the servers.
 */
public final class ProducerLoad {
    private static final int WARM_UP_SECONDS = 2;
    private static final int WARM_UP_ROUNDS_MAX = 60;

    private static final double IDLE_COMPILER_CORES = 0.15;

    private ProducerLoad() {}

    public static void main(String[] args)
            throws IOException, InterruptedException, ExecutionException {
        var options =
                new LoadOptions(
                        args,
                        "servers",
                        "loads",
                        "rounds",
                        "seconds",
                        "partitions",
                        "replicas",
                        "config");
        List<Traffic> loads =
                Arrays.stream(options.text("loads").split(",")).map(Traffic::parse).toList();
        for (Traffic traffic : loads) {
            measure(traffic, options);
        }
    }

    private static void measure(Traffic traffic, LoadOptions options)
            throws IOException, InterruptedException, ExecutionException {
        Properties settings = Utils.loadProps(options.text("config"));
        var clients = new ArrayList<Clients>();
        for (String text : options.text("servers").split(",", -1)) {
            Server server = Server.parse(text);
            var own =
                    new Clients(
                            server,
                            traffic,
                            settings,
                            options.count("partitions", 6),
                            options.count("replicas", 1));
            clients.add(own);
            warmUp(server, own);
        }
        for (int round = 0; round < options.count("rounds", 5); round++) {
            Collections.rotate(clients, 1);
            for (Clients each : clients) {
                each.round(options.count("seconds", 5))
                        .forEach((name, value) -> print(traffic, name, each.server(), value));
            }
        }
        for (Clients each : clients) {
            each.deleteTopic();
        }
    }

    /** Until the compilers of the server and of this process are nearly idle. */
    private static void warmUp(Server server, Clients clients)
            throws IOException, InterruptedException, ExecutionException {
        var self = new Server("client", "", List.of(String.valueOf(ProcessHandle.current().pid())));
        for (int round = 0; round < WARM_UP_ROUNDS_MAX; round++) {
            long beforeUs = server.compilerUs() + self.compilerUs();
            long beganNs = System.nanoTime();
            clients.round(WARM_UP_SECONDS);
            long compilingUs = server.compilerUs() + self.compilerUs() - beforeUs;
            if (compilingUs < IDLE_COMPILER_CORES * (System.nanoTime() - beganNs) / 1000) {
                return;
            }
        }
        throw new IllegalStateException(
                "%s is still compiling after %d rounds: retry on an idle machine"
                        .formatted(server.name(), WARM_UP_ROUNDS_MAX));
    }

    private static void print(Traffic traffic, String name, Server server, double value) {
        System.out.printf(
                Locale.ROOT, "%s: %s\t%s\t%.2f%n", traffic.label(), name, server.name(), value);
    }
}
