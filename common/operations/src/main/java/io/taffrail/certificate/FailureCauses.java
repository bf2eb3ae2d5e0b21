package io.taffrail.certificate;

import java.io.IOException;
import java.net.ConnectException;
import java.security.cert.CertPathBuilderException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Describes why a connection or a certificate has failed, which libraries report in nested causes.
 */
public final class FailureCauses {

    private static final int CAUSES_MAX = 20;

    private FailureCauses() {}

    /** The cause of a failed connection to a server outside the cluster, with any remedy. */
    public static String describe(Throwable failure) {
        return isUntrusted(failure)
                ? "the server's certificate is not from a trusted CA: add that CA to %s (%s)"
                        .formatted(TrustedAuthorities.SETTING, TrustedAuthorities.VARIABLE)
                : reason(failure);
    }

    /** Whether the peer's certificate chain leads to no trusted CA. */
    public static boolean isUntrusted(Throwable failure) {
        return causes(failure).anyMatch(CertPathBuilderException.class::isInstance);
    }

    /**
     * Joins the distinct messages of all causes, because one names the subject and another the
     * reason.
     */
    public static String reason(Throwable failure) {
        List<String> messages = new ArrayList<>();
        for (Throwable each : causes(failure).toList()) {
            Throwable cause = each.getCause();
            String message = each.getMessage();
            if (message == null) {
                // The JDK's HTTP client reports a refused connection without a message.
                message = each instanceof ConnectException ? "cannot connect" : "";
            } else if (cause != null && cause.toString().equals(message)) {
                message = "";
            } else if (each instanceof IOException && cause == null) {
                message = each.getClass().getSimpleName() + " " + message;
            }
            String text = message;
            if (!text.isEmpty() && messages.stream().noneMatch(seen -> seen.contains(text))) {
                messages.add(text);
            }
        }
        return messages.isEmpty()
                ? causes(failure).toList().getLast().toString()
                : String.join(": ", messages);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(CAUSES_MAX);
    }
}
