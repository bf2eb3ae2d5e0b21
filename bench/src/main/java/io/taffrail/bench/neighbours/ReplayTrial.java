package io.taffrail.bench.neighbours;

import io.taffrail.bench.Server;
import io.taffrail.bench.Trial;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;

/** The p99 of a live topic in milliseconds, while another topic is replayed from the disk. */
public final class ReplayTrial implements Trial {
    private static final int BACKLOG_RECORDS = 200 * KeyedTopic.RECORDS_PER_MEGABYTE;
    private static final int LIVE_MEGABYTES_PER_SECOND = 2;

    /** Both servers replay at this rate, so that the faster one is not disturbed more. */
    private static final int REPLAY_MEGABYTES_PER_SECOND = 120;

    private final Path directory;
    private final KeyedTopic live;
    private final KeyedTopic backlog;

    /**
     * @param directory contains the server's logs
     */
    public ReplayTrial(Server server, Path directory) throws Exception {
        this.directory = directory;
        var settings = new Properties();
        settings.put("bootstrap.servers", server.bootstrap());
        try (Admin admin = Admin.create(settings)) {
            live = new KeyedTopic(admin, settings, "live-", KeyedTopic.PARTITIONS, 1);
            backlog = new KeyedTopic(admin, settings, "backlog-", KeyedTopic.PARTITIONS, 1);
        }
        backlog.produce(Integer.MAX_VALUE, count -> count < BACKLOG_RECORDS);
    }

    @Override
    public double round() throws Exception {
        Server.run("sync");
        Server.run(
                "find",
                directory.toString(),
                "-path",
                "*/backlog-*.log",
                "-exec",
                "dd",
                "if={}",
                "iflag=nocache",
                "count=0",
                ";");
        backlog.rewind();
        var traffic = new LiveTraffic(live, LIVE_MEGABYTES_PER_SECOND);
        traffic.beginMeasuring();
        backlog.consume(REPLAY_MEGABYTES_PER_SECOND, count -> count < BACKLOG_RECORDS, _ -> {});
        return traffic.end();
    }

    @Override
    public void end() {
        live.close();
        backlog.close();
    }
}
