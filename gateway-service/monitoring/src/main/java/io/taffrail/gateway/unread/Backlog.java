package io.taffrail.gateway.unread;

import io.taffrail.gateway.lag.Lag;
import io.taffrail.kernel.metadata.Loss;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;

/**
 * What a group has not finished in one topic.
 *
 * @param kind what its loss would be
 * @param lags the partitions with such records
 * @param records an upper limit of their number
 */
record Backlog(Loss.Kind kind, String group, TopicImage topic, List<Lag> lags, long records) {}
