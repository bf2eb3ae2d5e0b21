package io.taffrail.gateway.ws;

import io.micrometer.core.instrument.Counter;
import io.taffrail.gateway.access.TokenSignIn;
import io.taffrail.gateway.consume.GroupServices;
import io.taffrail.gateway.lag.LagWatch;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.rest.write.WritePipeline;
import io.taffrail.gateway.stream.Subscriptions;
import io.taffrail.gateway.transaction.Admission;
import io.taffrail.gateway.transaction.TransactionPool;
import io.taffrail.kernel.runtime.Clock;

/**
 * The services that sessions use.
 * @param signIn authenticates clients that send their token in a frame
 * @param dropped counts the records that slow readers skipped
 */
public record SocketServices(
        WritePipeline pipeline,
        Admission admission,
        TransactionPool transactions,
        Subscriptions subscriptions,
        GroupServices groups,
        QueueServices queues,
        LagWatch lags,
        TokenSignIn signIn,
        Clock clock,
        SocketLimits limits,
        Counter dropped) {}
