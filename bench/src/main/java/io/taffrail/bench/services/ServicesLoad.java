package io.taffrail.bench.services;

import io.taffrail.bench.LoadOptions;
import io.taffrail.bench.Server;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/** Runs each rate against each server in turn, and prints the measure, the server and the value. */
public final class ServicesLoad {
    private static final int SERVICES = 20;
    private static final int WARM_UP_RATE = 2_000;
    private static final int ROUND_SECONDS = 5;

    private ServicesLoad() {}

    public static void main(String[] args) throws Exception {
        var options = new LoadOptions(args, "servers", "rates", "rounds", "warm-up");
        var all = new ArrayList<Services>();
        for (String server : options.text("servers").split(",", -1)) {
            all.add(new Services(Server.parse(server), SERVICES));
        }
        for (int seconds = 0; seconds < options.count("warm-up", 90); seconds += ROUND_SECONDS) {
            for (Services each : all) {
                each.run(WARM_UP_RATE, ROUND_SECONDS);
            }
        }
        for (String rate : options.text("rates").split(",", -1)) {
            for (int round = 0; round < options.count("rounds", 3); round++) {
                Collections.rotate(all, 1);
                for (Services each : all) {
                    measure(each, Integer.parseInt(rate));
                }
            }
        }
    }

    private static void measure(Services services, int rate) throws Exception {
        Server server = services.server();
        long cpuUs = -server.counters().cpuUs();
        long compilerUs = -server.compilerUs();
        long beganNs = System.nanoTime();
        Histogram latenciesUs = services.run(rate, ROUND_SECONDS);
        double tookUs = (System.nanoTime() - beganNs) / 1e3;
        cpuUs += server.counters().cpuUs();
        compilerUs = Math.max(0, compilerUs + server.compilerUs());
        print(
                rate,
                "CPU without the compilers (% of a core)",
                server,
                100 * Math.max(0, cpuUs - compilerUs) / tookUs);
        print(rate, "compilers (% of a core)", server, 100 * compilerUs / tookUs);
        if (rate > 0) {
            print(rate, "p50 (ms)", server, latenciesUs.getValueAtPercentile(50) / 1e3);
            print(rate, "p99 (ms)", server, latenciesUs.getValueAtPercentile(99) / 1e3);
        }
    }

    private static void print(int rate, String name, Server server, double value) {
        System.out.printf(
                Locale.ROOT, "%,d records/s: %s\t%s\t%.1f%n", rate, name, server.name(), value);
    }
}
