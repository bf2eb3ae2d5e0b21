package io.taffrail.cli.secure;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.stream.Collectors;

/** Generates random passwords and secrets. */
final class SecretGenerator {

    /** Omits characters that are easily confused. */
    private static final String LETTERS =
            "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";

    private static final int PASSWORD_LETTERS = 20;
    private static final int SECRET_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private SecretGenerator() {}

    /** A password that can be typed and needs no quotes in a shell. */
    static String password() {
        return RANDOM.ints(PASSWORD_LETTERS, 0, LETTERS.length())
                .mapToObj(i -> String.valueOf(LETTERS.charAt(i)))
                .collect(Collectors.joining());
    }

    static String nodeSecret() {
        byte[] bytes = new byte[SECRET_BYTES];
        RANDOM.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
