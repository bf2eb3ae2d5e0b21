package io.taffrail.gateway.app;

import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.random.RandomGenerator;

/**
 * The clock, timers and random source of a gateway, which tests can replace.
 *
 * @param timers one loop for retries, member heartbeats and periodic tasks; {@link GatewayNode}
 *     closes it
 */
public record GatewayTime(Clock clock, Loop timers, RandomGenerator random) {}
