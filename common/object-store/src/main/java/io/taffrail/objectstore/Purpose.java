package io.taffrail.objectstore;

import io.taffrail.objectstore.DirectoryStore.MissingRoot;
import java.time.Duration;

/** What a store is used for. It determines the time limits, and the options that messages name. */
public enum Purpose {
    BACKUP("The target", "--", Duration.ofMinutes(5), Duration.ofSeconds(30), MissingRoot.IS_EMPTY),
    TIERS(
            "taffrail.storage.url",
            "taffrail.storage.",
            Duration.ofSeconds(40),
            Duration.ofSeconds(15),
            MissingRoot.IS_ERROR);

    /** The subject of a sentence about the URL. */
    final String urlName;

    /** Includes the retries of the S3 client. */
    final Duration callTimeout;

    /** How long a connection may be silent before the request is retried. */
    final Duration socketTimeout;

    final MissingRoot missingRoot;

    private final String optionPrefix;

    Purpose(
            String urlName,
            String optionPrefix,
            Duration callTimeout,
            Duration socketTimeout,
            MissingRoot missingRoot) {
        this.urlName = urlName;
        this.optionPrefix = optionPrefix;
        this.callTimeout = callTimeout;
        this.socketTimeout = socketTimeout;
        this.missingRoot = missingRoot;
    }

    String option(String name) {
        return optionPrefix + name;
    }
}
