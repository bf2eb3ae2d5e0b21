package io.taffrail.standalone;

/** Gives tests the arguments of {@code taffrail up}, whose parser is not public. */
public final class UpArguments {

    private UpArguments() {}

    public static Standalone start(String... words) throws Exception {
        return Standalone.start(UpCommand.parse(words));
    }

    public static String[] of(UpOptions options) {
        return options.asArguments();
    }
}
