package io.taffrail.faults;

import java.io.IOException;
import java.util.List;

/** Sends the brokers' readers to the disk, as a machine with little free memory does. */
final class ColdCaches {
    private static final int EVICTIONS = 4;

    private ColdCaches() {}

    static Fault fault() {
        return Fault.of("cold-caches", "all brokers, during a failover", ColdCaches::inject)
                .with(Fault.Trait.SPARES_GATEWAYS);
    }

    private static void inject(FaultContext context) throws IOException, InterruptedException {
        context.kill(List.of(context.leader()));
        evict(context);
        context.leader().start();
        evict(context);
    }

    private static void evict(FaultContext context) throws IOException, InterruptedException {
        for (int i = 0; i < EVICTIONS; i++) {
            for (Node broker : context.cluster().nodes("broker")) {
                // Files can vanish meanwhile.
                ExternalCommand.run(
                        "sh",
                        "-c",
                        "sync -f \"$0\"; find \"$0\" -name '*.log' -size +0 -exec dd if={} iflag=nocache count=0 ';' || true",
                        broker.data().toString());
            }
            context.sleep(1);
        }
    }
}
