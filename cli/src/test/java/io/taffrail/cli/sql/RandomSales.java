package io.taffrail.cli.sql;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Generates records with nested, missing and extreme values, and queries over them. */
record RandomSales(Random random) {

    static final long START_MS = 1_767_225_600_000L;
    static final int RECORDS = 400;

    /** Some records are written late, so that timestamps are not in the order of offsets. */
    long timestampMs(int offset) {
        return START_MS + 1_000L * (offset - (random.nextInt(10) == 0 ? random.nextInt(50) : 0));
    }

    String value() {
        Map<String, Object> pay = new LinkedHashMap<>();
        sometimes(
                pay,
                "eur",
                () ->
                        BigDecimal.valueOf(4 * random.nextInt(-50, 5_000) + 1)
                                .multiply(new BigDecimal("0.25")));
        sometimes(pay, "card", this::word);
        sometimes(pay, "day", () -> LocalDate.ofEpochDay(random.nextInt(-400, 30_000)).toString());
        sometimes(
                pay,
                "timestamp",
                () -> Instant.ofEpochMilli(START_MS + 1_000L * random.nextInt(RECORDS)).toString());
        Map<String, Object> value = new LinkedHashMap<>();
        value.put("id", random.nextInt(5) == 0 ? random.nextLong() : random.nextInt(-20, 200));
        sometimes(value, "name", this::word);
        sometimes(value, "ok", random::nextBoolean);
        sometimes(value, "pay", () -> pay);
        value.put(
                "items",
                Stream.generate(() -> Map.of("n", random.nextInt(120)))
                        .limit(random.nextInt(4))
                        .toList());
        return JsonMapper.shared().writeValueAsString(value);
    }

    private void sometimes(Map<String, Object> object, String name, Supplier<Object> value) {
        int choice = random.nextInt(8);
        if (choice > 0) {
            object.put(name, choice == 1 ? null : value.get());
        }
    }

    private String word() {
        return pick("visa", "Visa", "amex", "", "9", "10", "null", "a\"b\\", "ü😀", "{\"a\":1}");
    }

    /** A query with text cells and a defined row order. */
    String query() {
        String where = " WHERE " + pick(time() + " AND ", time() + " AND ", "") + condition(2);
        return switch (random.nextInt(6)) {
            case 0 ->
                    "SELECT %s, %s FROM t%s ORDER BY %s DESC, \"offset\" LIMIT 50"
                            .formatted(text(any()), text(any()), where, scalar());
            case 1 ->
                    "SELECT %s, %s FROM t%s".formatted(text(aggregate()), text(aggregate()), where);
            case 2 ->
                    "SELECT %s, %s FROM t%s GROUP BY 1 ORDER BY 1"
                            .formatted(text(any()), text(aggregate()), where);
            case 3 ->
                    "SELECT %s FROM (SELECT unnest(items) AS item FROM t%s) ORDER BY item.n"
                            .formatted(text("item.n"), where);
            case 4 ->
                    "SELECT %s FROM t JOIN (SELECT id AS other FROM t%s) ON id = other"
                            .formatted(text(aggregate()), where);
            default ->
                    "WITH s AS (FROM t%s) SELECT %s FROM s ORDER BY \"offset\""
                            .formatted(where, text("rank() OVER (ORDER BY " + scalar() + ")"));
        };
    }

    private static String text(String expression) {
        return "(" + expression + ")::VARCHAR";
    }

    private String condition(int depth) {
        if (depth > 0 && random.nextBoolean()) {
            return "(%s %s %s)"
                    .formatted(
                            condition(depth - 1),
                            pick("AND", "OR", "AND NOT"),
                            condition(depth - 1));
        }
        return pick(
                time(),
                number() + comparison() + random.nextInt(150),
                "pay.day" + comparison() + "DATE '2001-02-03'",
                pick("name", "pay.card") + pick(" = 'visa'", " LIKE 'v%'", " < '9'", " <> ''"),
                any() + pick(" IS NULL", " IS NOT NULL"),
                "ok");
    }

    private String time() {
        String column =
                pick("timestamp", "t.timestamp", "timestamp", "pay.timestamp", "t.pay.timestamp");
        String time =
                "TIMESTAMPTZ '"
                        + Instant.ofEpochMilli(START_MS + 1_000L * random.nextInt(RECORDS))
                        + "'";
        return pick(
                column + comparison() + time,
                column + " >= " + time + " - INTERVAL 1 MINUTE",
                time + comparison() + column,
                column
                        + pick(" ", " NOT ")
                        + "BETWEEN "
                        + time
                        + " AND "
                        + time
                        + " + INTERVAL 2 MINUTE");
    }

    private String comparison() {
        return pick(" > ", " >= ", " < ", " <= ", " = ", " <> ");
    }

    private String aggregate() {
        return pick(
                "count(*)",
                "sum(" + number() + ")",
                pick("min(", "max(", "count(", "count(DISTINCT ") + scalar() + ")");
    }

    private String number() {
        return pick("id", "pay.eur", "items[1].n", "items[-1].n", "len(items)");
    }

    private String scalar() {
        return pick(
                number(),
                number(),
                "name",
                "ok",
                "pay.card",
                "pay.day",
                "epoch(pay.timestamp)",
                "timestamp");
    }

    private String any() {
        return pick(scalar(), scalar(), scalar(), "items[1:2]", "(pay->>'card')");
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
