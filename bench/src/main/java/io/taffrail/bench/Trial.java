package io.taffrail.bench;

/** One load on one server, which can be measured repeatedly. */
public interface Trial {
    /** Runs the load for about a second, and returns its figure. */
    double round() throws Exception;

    /** Closes the clients. */
    default void end() throws Exception {}
}
