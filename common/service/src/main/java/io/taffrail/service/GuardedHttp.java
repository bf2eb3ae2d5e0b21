package io.taffrail.service;

/** Reports whether this process authenticates its HTTP clients. */
@FunctionalInterface
public interface GuardedHttp {
    boolean isGuarded();
}
