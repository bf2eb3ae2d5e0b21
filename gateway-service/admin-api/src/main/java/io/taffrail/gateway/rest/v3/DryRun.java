package io.taffrail.gateway.rest.v3;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Collections;

/** The query of requests that can be tried first. */
final class DryRun {

    static final String NAME = "dry_run";

    private DryRun() {}

    /** A misspelt dry_run would make the change. */
    static void refuseOtherWords(HttpServletRequest request) {
        for (String word : Collections.list(request.getParameterNames())) {
            if (!word.equals(NAME)) {
                throw Cluster.invalid(
                        "Unknown query parameter "
                                + word
                                + ". This route accepts only "
                                + NAME
                                + ".");
            }
        }
    }
}
