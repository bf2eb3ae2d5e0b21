package io.taffrail.bench.regression;

import io.taffrail.bench.Trial;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The requests per second of a job of {@code bench/wrk/requests.lua}, with 64 connections. The
 * script's other variables come from {@code bench/requests.sh}.
 */
record WrkTrial(String url, String job) implements Trial {
    private static final Pattern RATE = Pattern.compile("\\brequests_per_s=([0-9.]+)");
    private static final Pattern NO_FAILURE = Pattern.compile("\\bfailed=0\\b");

    @Override
    public double round() throws IOException {
        String script = System.getenv("WRK_SCRIPTS") + "/requests.lua";
        var command = new ProcessBuilder("wrk", "-t1", "-c64", "-d1s", "-s", script, url);
        command.environment().putAll(Map.of("JOB", job, "RUN", UUID.randomUUID().toString()));
        Process wrk = command.redirectErrorStream(true).start();
        String output = new String(wrk.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Matcher rate = RATE.matcher(output);
        if (!rate.find() || !NO_FAILURE.matcher(output).find()) {
            throw new IOException("some requests to " + url + " failed: " + output);
        }
        return Double.parseDouble(rate.group(1));
    }
}
