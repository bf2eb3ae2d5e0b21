package io.taffrail.service;

/** Says whether HTTP clients of this process are asked who they are. */
@FunctionalInterface
public interface GuardedHttp {
    boolean isGuarded();
}
