package io.taffrail.kernel.metadata;

/** The compacted topic in which brokers store the progress of share groups. */
public final class QueueStateTopic {

    public static final String NAME = "__share_group_state";

    private QueueStateTopic() {}
}
