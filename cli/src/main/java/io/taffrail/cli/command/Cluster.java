package io.taffrail.cli.command;

import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Option;

/** Which cluster a command speaks to; mixed into every command. */
public final class Cluster {

    private static final int TIMEOUT_MS = 15_000;

    @Option(
            names = {"-b", "--brokers"},
            paramLabel = "HOST:PORT",
            defaultValue = "${env:TAFFRAIL_BROKERS:-localhost:9092}",
            description = "Bootstrap servers (default: $TAFFRAIL_BROKERS, or ${DEFAULT-VALUE}).")
    private String brokers = "";

    public String brokers() {
        return brokers;
    }

    public Properties properties() {
        Properties properties = SignIn.present().settings();
        properties.put("bootstrap.servers", brokers);
        properties.put("client.id", "taffrail-cli");
        return properties;
    }

    /** The cluster's id, as its nodes tell it. */
    public String id() {
        try (Admin admin = admin()) {
            return admin.describeCluster().clusterId().get();
        } catch (ExecutionException e) {
            throw new CommandFailure("Cannot get the cluster id: " + String.valueOf(e.getCause()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    public Admin admin() {
        Properties properties = properties();
        properties.put("default.api.timeout.ms", TIMEOUT_MS);
        properties.put("request.timeout.ms", TIMEOUT_MS);
        return Admin.create(properties);
    }
}
