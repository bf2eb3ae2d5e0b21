package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.series.Resolution;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A view that a client can request once or subscribe to, with its parameters. Equal channels share
 * one view.
 */
public sealed interface Channel {

    /** The maximum page size. */
    int LIMIT_MAX = 1_000;

    record Overview() implements Channel {}

    record Nodes() implements Channel {}

    /**
     * A broker with a page of its replicas.
     *
     * @param q a case-insensitive substring of the topic's name; empty for all
     */
    record Broker(int id, String q, ReplicaSort sort, boolean isDescending, int offset, int limit)
            implements Channel {

        public Broker {
            requirePage(offset, limit);
        }
    }

    /** Sort orders of a broker's replicas. */
    enum ReplicaSort {
        NAME,
        SIZE
    }

    /**
     * A page of topics.
     *
     * @param q a case-insensitive substring of the name; empty for all
     * @param offset how many to skip
     * @param internal whether to include internal topics
     */
    record Topics(
            String q, TopicSort sort, boolean isDescending, int offset, int limit, boolean internal)
            implements Channel {
        public Topics {
            requirePage(offset, limit);
        }
    }

    record Topic(String name) implements Channel {}

    /**
     * A page of groups.
     *
     * @param q a case-insensitive substring of the name; empty for all
     * @param offset how many to skip
     */
    record Groups(String q, GroupSort sort, boolean isDescending, int offset, int limit)
            implements Channel {
        public Groups {
            requirePage(offset, limit);
        }
    }

    record Group(String name) implements Channel {}

    /**
     * The sources of the mirrored topics, and a page of those topics, the worst first.
     *
     * @param q a case-insensitive substring of the topic's name; empty for all
     */
    record Mirror(String q, int offset, int limit) implements Channel {
        public Mirror {
            requirePage(offset, limit);
        }
    }

    /** The open transactions, and the records that they block. */
    record Transactions() implements Channel {}

    /**
     * A page of events.
     *
     * @param before only events with a lower index
     * @param type a type or a kind; empty for all
     * @param q a substring of the subject, the type or the principal; empty for all
     * @param fromMs the earliest time, inclusive
     * @param toMs the latest time, exclusive
     */
    record Events(long before, int limit, String type, String q, long fromMs, long toMs)
            implements Channel {
        public Events {
            requirePage(0, limit);
        }
    }

    /**
     * Time series.
     *
     * @param names the series; empty for those of the cluster and its brokers
     */
    record Series(Resolution resolution, List<String> names) implements Channel {
        private static final int NAMES_MAX = 50;

        public Series {
            names = List.copyOf(names);
            if (names.size() > NAMES_MAX) {
                throw new InvalidChannelException(
                        names.size() + " series were requested, but the limit is " + NAMES_MAX);
            }
        }
    }

    /** Sort orders of topics. Ties are sorted by name. */
    enum TopicSort {
        NAME,
        PARTITIONS,
        REPLICAS,
        SIZE,
        RECORDS,
        BYTES,
        LAG
    }

    /** Sort orders of groups. Ties are sorted by name. */
    enum GroupSort {
        NAME,
        LAG,
        SECONDS,
        MEMBERS
    }

    /** A request for an unknown channel, or with an invalid parameter. */
    final class InvalidChannelException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        InvalidChannelException(String message) {
            super(message, null, false, false);
        }
    }

    private static void requirePage(int offset, int limit) {
        if (offset < 0) {
            throw new InvalidChannelException(
                    "offset " + offset + " is negative: offsets start at 0");
        }
        if (limit < 1 || limit > LIMIT_MAX) {
            throw new InvalidChannelException(
                    "limit " + limit + " is not between 1 and " + LIMIT_MAX);
        }
    }

    /**
     * @param channel the channel's name, such as {@code topics}
     * @param parameters the parameters from the query string or WebSocket frame
     * @throws BadChannel if the channel is unknown or a parameter is invalid
     */
    static Channel parse(String channel, Parameters parameters) {
        return switch (channel) {
            case "overview" -> new Overview();
            case "nodes" -> new Nodes();
            case "broker" ->
                    new Broker(
                            parameters.integer("name", -1),
                            parameters.text("q", ""),
                            parameters.oneOf("sort", ReplicaSort.class, ReplicaSort.NAME),
                            parameters.isDescending(),
                            parameters.integer("offset", 0),
                            parameters.integer("limit", 100));
            case "topics" ->
                    new Topics(
                            parameters.text("q", ""),
                            parameters.oneOf("sort", TopicSort.class, TopicSort.NAME),
                            parameters.isDescending(),
                            parameters.integer("offset", 0),
                            parameters.integer("limit", 100),
                            parameters.flag("internal"));
            case "topic" -> new Topic(parameters.required("name"));
            case "groups" ->
                    new Groups(
                            parameters.text("q", ""),
                            parameters.oneOf("sort", GroupSort.class, GroupSort.NAME),
                            parameters.isDescending(),
                            parameters.integer("offset", 0),
                            parameters.integer("limit", 100));
            case "group" -> new Group(parameters.required("name"));
            case "mirror" ->
                    new Mirror(
                            parameters.text("q", ""),
                            parameters.integer("offset", 0),
                            parameters.integer("limit", 100));
            case "transactions" -> new Transactions();
            case "events" ->
                    new Events(
                            parameters.number("before", Long.MAX_VALUE),
                            parameters.integer("limit", 100),
                            parameters.text("type", ""),
                            parameters.text("q", ""),
                            parameters.number("from", 0),
                            parameters.number("to", Long.MAX_VALUE));
            case "series" -> series(parameters);
            default ->
                    throw new InvalidChannelException(
                            "unknown channel "
                                    + channel
                                    + ": use overview, nodes, topics, topic, groups, group, broker, mirror, transactions, events or series");
        };
    }

    private static Channel series(Parameters parameters) {
        String range = parameters.text("range", "15m");
        String names = parameters.text("names", "");
        Resolution resolution =
                switch (range) {
                    case "15m" -> Resolution.FINE;
                    case "24h" -> Resolution.MIDDLE;
                    case "30d" -> Resolution.COARSE;
                    default ->
                            throw new InvalidChannelException(
                                    "unknown range " + range + ": use 15m, 24h or 30d");
                };
        return new Series(resolution, names.isEmpty() ? List.of() : list(names));
    }

    /** Splits at commas; a backslash escapes a comma in the name of a group. */
    private static List<String> list(String names) {
        return Arrays.stream(names.split("(?<!\\\\),"))
                .map(name -> name.replace("\\,", ","))
                .toList();
    }

    /** The parameters of a request, as strings. */
    @FunctionalInterface
    interface Parameters {

        /** Null when the parameter is missing. */
        @Nullable String get(String name);

        default String text(String name, String otherwise) {
            String given = get(name);
            return given == null || given.isEmpty() ? otherwise : given;
        }

        default String required(String name) {
            String given = get(name);
            if (given == null || given.isEmpty()) {
                throw new InvalidChannelException(
                        name + " is missing: add the name of the topic or group");
            }
            return given;
        }

        default boolean flag(String name) {
            String given = text(name, "false");
            return switch (given.toLowerCase(Locale.ROOT)) {
                case "true", "1", "yes", "on" -> true;
                case "false", "0", "no", "off" -> false;
                default ->
                        throw new InvalidChannelException(
                                "invalid " + name + " " + given + ": use true or false");
            };
        }

        default boolean isDescending() {
            String order = text("order", "asc");
            return switch (order) {
                case "asc" -> false;
                case "desc" -> true;
                default ->
                        throw new InvalidChannelException(
                                "invalid order " + order + ": use asc or desc");
            };
        }

        default long number(String name, long otherwise) {
            String given = get(name);
            try {
                return given == null || given.isEmpty() ? otherwise : Long.parseLong(given);
            } catch (NumberFormatException e) {
                throw new InvalidChannelException(name + " " + given + " is not an integer");
            }
        }

        default int integer(String name, int otherwise) {
            long number = number(name, otherwise);
            if (number != (int) number) {
                throw new InvalidChannelException(name + " " + number + " is too large");
            }
            return (int) number;
        }

        default <E extends Enum<E>> E oneOf(String name, Class<E> type, E otherwise) {
            String given = get(name);
            if (given == null || given.isEmpty()) {
                return otherwise;
            }
            for (E value : type.getEnumConstants()) {
                if (value.name().toLowerCase(Locale.ROOT).equals(given)) {
                    return value;
                }
            }
            StringBuilder known = new StringBuilder();
            for (E value : type.getEnumConstants()) {
                known.append(known.isEmpty() ? "" : ", ").append(value.name());
            }
            throw new InvalidChannelException(
                    "unknown "
                            + name
                            + " "
                            + given
                            + ": use "
                            + known.toString().toLowerCase(Locale.ROOT));
        }
    }
}
