package io.taffrail.store;

import java.time.Duration;

/** What a store is used for. It determines the time limits, and the options that messages name. */
public enum Purpose {
    BACKUP("The target", "--", Duration.ofMinutes(5), Duration.ofSeconds(30)),
    TIERS(
            "taffrail.storage.url",
            "taffrail.storage.",
            Duration.ofSeconds(40),
            Duration.ofSeconds(15));

    /** The subject of a sentence about the URL. */
    final String urlName;

    /** Includes the retries of the S3 client. */
    final Duration callTimeout;

    /** How long a connection may be silent before the request is retried. */
    final Duration socketTimeout;

    private final String optionPrefix;

    Purpose(String urlName, String optionPrefix, Duration callTimeout, Duration socketTimeout) {
        this.urlName = urlName;
        this.optionPrefix = optionPrefix;
        this.callTimeout = callTimeout;
        this.socketTimeout = socketTimeout;
    }

    String option(String name) {
        return optionPrefix + name;
    }
}
