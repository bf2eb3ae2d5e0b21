package io.taffrail.standalone;

import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.service.settings.AdvertisedAddress;
import io.taffrail.service.settings.ConfigOption;
import io.taffrail.service.settings.GivenSetting;
import io.taffrail.service.start.ExposureCheck;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The command line of `taffrail up`.
 *
 * @param settings the settings from its options, under the names that they have in a file
 * @param file a file with additional settings, or null
 * @param membership the values of the options for a multi-node cluster
 * @param setup the file to apply before the node is ready, or null
 */
record UpCommand(
        List<GivenSetting> settings,
        @Nullable Path file,
        Map<String, String> membership,
        @Nullable Path setup) {

    static final String APPLY = "--apply";
    static final String CLUSTER = "--cluster";
    static final String JOIN = "--join";
    static final String INVITATION = "--invitation";
    static final String CONTROLLER_PORT = "--controller-port";

    UpCommand(List<GivenSetting> settings, @Nullable Path file) {
        this(settings, file, Map.of(), null);
    }

    /** The settings that each option sets. */
    private static final Map<String, List<String>> SETTINGS =
            Map.of(
                    "--data", List.of("taffrail.data"),
                    "--http-port", List.of("server.port"),
                    "--kafka-port", List.of("taffrail.broker.port"),
                    "--host", List.of("server.address", "taffrail.broker.host"),
                    "--advertise", List.of("taffrail.advertise"));

    private static final String SET = "--set";

    /** The settings that each option without a value enables. */
    private static final Map<String, String> FLAGS =
            Map.of("--passive", PassiveMode.SETTING, "--insecure", ExposureCheck.INSECURE);

    static final String USAGE =
            """
                       usage: taffrail up [--config FILE] [--data DIR] [--http-port N] [--kafka-port N] [--host ADDRESS] [--advertise HOST[:PORT]] [--set NAME=VALUE]… [--passive]
            [--cluster | --join ADDRESS [--invitation TEXT]] [--controller-port N] [--insecure] [--apply FILE]

                         --config FILE      read settings from a file in Kafka's server.properties format
                         --data DIR         the data directory (default: ./data)
                         --http-port N      the port for REST, WebSocket, the dashboard and metrics (default: 8080)
                         --kafka-port N     the port for Kafka clients (default: 9092)
                         --host ADDRESS     the address to listen on (default: 127.0.0.1, local connections only)
                         --insecure         let other machines connect without authentication
                         --advertise HOST[:PORT]
                                            the address advertised to clients (default: the listening address)
                         --set NAME=VALUE   set one setting, such as num.partitions=6
                         --apply FILE       run `taffrail apply FILE` before the node is ready (or TAFFRAIL_APPLY)
                         --passive          serve only reads, until `taffrail cluster mode active`
                         --cluster          accept other nodes that join this one
                         --join ADDRESS     join the cluster of the node at this HTTP address, as HOST[:PORT] or a URL
                         --invitation TEXT  from `taffrail cluster invite`, to join a secured cluster (or TAFFRAIL_INVITATION)
                         --controller-port N
                                            the first of two consecutive ports for other nodes (default: 9093)
                         --help             show this help

                       docs/reference/settings.md lists all settings.
            """;

    /**
     * @throws IllegalArgumentException with a message that names the option
     */
    static UpCommand parse(String... arguments) {
        var settings = new ArrayList<GivenSetting>();
        Path file = null;
        Path setup = null;
        var membership = new HashMap<String, String>();
        Iterator<String> words = List.of(arguments).iterator();
        while (words.hasNext()) {
            String word = words.next();
            String flag = FLAGS.get(word);
            if (flag != null) {
                settings.add(new GivenSetting(flag, "true", word));
                continue;
            }
            if (word.equals(CLUSTER)) {
                membership.put(CLUSTER, "");
                continue;
            }
            int equals = word.indexOf('=');
            boolean isJoined = equals > 0;
            String option = isJoined ? word.substring(0, equals) : word;
            boolean isConfig = option.equals(ConfigOption.NAME);
            List<String> names = SETTINGS.getOrDefault(option, List.of());
            boolean isOfMembership = List.of(JOIN, INVITATION, CONTROLLER_PORT).contains(option);
            if (names.isEmpty()
                    && !isConfig
                    && !isOfMembership
                    && !option.equals(SET)
                    && !option.equals(APPLY)) {
                throw new IllegalArgumentException("unknown option " + option + " for up");
            }
            if (!isJoined && !words.hasNext()) {
                throw new IllegalArgumentException(option + " requires a value");
            }
            String value = isJoined ? word.substring(equals + 1) : words.next();
            if (isConfig) {
                file = Path.of(value);
            } else if (option.equals(APPLY)) {
                if (setup != null) {
                    throw new IllegalArgumentException(APPLY + " is repeated: use one file");
                }
                setup = Path.of(value);
            } else if (isOfMembership) {
                check(option, value);
                membership.put(option, value);
            } else if (option.equals(SET)) {
                settings.add(setting(value));
            } else {
                check(option, value);
                names.forEach(name -> settings.add(new GivenSetting(name, value, option)));
            }
        }
        if (membership.containsKey(INVITATION) && !membership.containsKey(JOIN)) {
            throw new IllegalArgumentException(INVITATION + " requires " + JOIN);
        }
        return new UpCommand(List.copyOf(settings), file, Map.copyOf(membership), setup);
    }

    /**
     * Where the user can change an option's setting: in the file, if there is one and the option
     * was not given.
     *
     * @param inFile the name of the setting in the file
     */
    String sourceOf(String option, String inFile) {
        boolean isGiven = settings.stream().anyMatch(setting -> setting.source().equals(option));
        return file == null || isGiven ? option : inFile + " in " + file;
    }

    private static GivenSetting setting(String text) {
        int equals = text.indexOf('=');
        if (equals <= 0) {
            throw new IllegalArgumentException(SET + " " + text + ": use NAME=VALUE");
        }
        return new GivenSetting(
                text.substring(0, equals).strip(), text.substring(equals + 1).strip(), SET);
    }

    private static void check(String option, String value) {
        try {
            if (option.endsWith("-port")) {
                AdvertisedAddress.port(value);
            } else if (option.equals("--advertise")) {
                AdvertisedAddress.parse(value);
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(option + " " + value + ": " + e.getMessage(), e);
        }
    }
}
