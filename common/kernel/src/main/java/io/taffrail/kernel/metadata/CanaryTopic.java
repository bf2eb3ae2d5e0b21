package io.taffrail.kernel.metadata;

/**
 * The topic that gateways use to probe that records can be produced and consumed. It is internal,
 * so that clients that subscribe to all topics do not read it. Controllers mark it as internal from
 * a certain rules level on.
 */
public final class CanaryTopic {

    public static final String NAME = "__canary";

    /** The level of {@link RulesLevels#FEATURE} from which the topic is internal. */
    public static final short INTERNAL_FROM_LEVEL = 4;

    private CanaryTopic() {}
}
