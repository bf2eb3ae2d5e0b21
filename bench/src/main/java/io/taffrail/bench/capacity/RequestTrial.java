package io.taffrail.bench.capacity;

import io.taffrail.bench.Server;
import io.taffrail.bench.Trial;

/** The requests per second of a load of {@code bench/capacity}. */
public final class RequestTrial implements Trial {
    private final RequestReplay replay = new RequestReplay();
    private final LoadTopic topic;

    public RequestTrial(Server server, String load) throws Exception {
        topic =
                new LoadTopic(
                        CapacityLoad.named(load), server, 1, LoadTopic.Syncing.DEFAULT, replay);
    }

    @Override
    public double round() throws Exception {
        return topic.run(replay, 1).perSecond();
    }
}
