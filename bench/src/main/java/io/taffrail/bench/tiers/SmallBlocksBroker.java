package io.taffrail.bench.tiers;

import io.taffrail.bench.LoadOptions;
import io.taffrail.broker.BrokerConfig;
import io.taffrail.broker.BrokerEnvironment;
import io.taffrail.broker.BrokerNode;
import io.taffrail.broker.MachineEnvironment;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.tier.TierLimits;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.objectstore.GivenS3Options;
import io.taffrail.objectstore.Purpose;
import io.taffrail.objectstore.StoreLocation;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.security.NodeTrust;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.server.SharedListener;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Broker 1, except that each batch becomes a block. It builds the index of a partition of 100 GB
 * from a few megabytes, which an ordinary broker then reads.
 */
public final class SmallBlocksBroker {

    private static final String HOST = "127.0.0.1";

    /** About 100 blocks of one small record. */
    private static final int OBJECT_BYTES = 8 << 10;

    private SmallBlocksBroker() {}

    public static void main(String[] args) throws InterruptedException {
        var options = new LoadOptions(args, "data", "port", "controller", "url");
        int port = options.count("port", 0);
        var config =
                new BrokerConfig(
                        1,
                        HOST,
                        port,
                        HOST,
                        port,
                        List.of(),
                        null,
                        List.of(Path.of(options.text("data"))),
                        List.of(NodeAddress.parse(options.text("controller"))),
                        1,
                        Map.of("log.retention.check.interval.ms", "500"),
                        500,
                        -1,
                        1 << 20,
                        Set.of());
        var security =
                new NodeSecurity(Map.of(), NodeTrust.NONE, Clock.system(), () -> AccessImage.EMPTY);
        var store =
                StoreLocation.of(
                        options.text("url"),
                        new GivenS3Options(null, null, null, null, null),
                        Purpose.TIERS,
                        System.getenv());
        var listener = new SharedListener();
        var machine =
                new MachineEnvironment(config, RequestObserver.NONE, security, listener, store);
        var node =
                new BrokerNode(
                        config,
                        withSmallBlocks(machine),
                        RequestObserver.NONE,
                        DiskObserver.NONE,
                        listener,
                        security);
        node.start();
        node.ready().join();
        Runtime.getRuntime().addShutdownHook(new Thread(node::close));
        Thread.currentThread().join();
    }

    private static BrokerEnvironment withSmallBlocks(BrokerEnvironment machine) {
        TierLimits usual = TierLimits.DEFAULT;
        var limits =
                new TierLimits(
                        1,
                        OBJECT_BYTES,
                        usual.uploadBytes(),
                        usual.pageBlocks(),
                        usual.fullSweepMs());
        return (BrokerEnvironment)
                Proxy.newProxyInstance(
                        BrokerEnvironment.class.getClassLoader(),
                        new Class<?>[] {BrokerEnvironment.class},
                        (_, method, arguments) ->
                                method.getName().equals("tierLimits")
                                        ? limits
                                        : method.invoke(machine, arguments));
    }
}
