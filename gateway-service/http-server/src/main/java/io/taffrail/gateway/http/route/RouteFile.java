package io.taffrail.gateway.http.route;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.route.Route.Audited;
import io.taffrail.gateway.http.route.Route.Inapplicable;
import io.taffrail.gateway.http.route.Route.Trait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.core.io.ClassPathResource;

/** Parses the file of the {@link RouteTable}. */
final class RouteFile {

    private static final Pattern DEFINED_NAME = Pattern.compile("\\$\\w+");

    private RouteFile() {}

    static List<Route> read(String name) {
        String text;
        try {
            text =
                    new ClassPathResource(name, RouteFile.class)
                            .getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> definitions = new HashMap<>();
        List<Route> routes = new ArrayList<>();
        // An indented line continues its row.
        for (String row : text.split("\\R(?=\\S)", -1)) {
            if (row.startsWith("$")) {
                String[] sides = row.strip().split(" = ", 2);
                definitions.put(sides[0], expand(sides[1], definitions));
            } else if (!row.startsWith("#")) {
                routes.add(route(expand(row, definitions).strip().lines().toList()));
            }
        }
        return List.copyOf(routes);
    }

    private static String expand(String text, Map<String, String> definitions) {
        return DEFINED_NAME
                .matcher(text)
                .replaceAll(name ->
                        Objects.requireNonNull(definitions.get(name.group()), name.group()));
    }

    private static Route route(List<String> lines) {
        String[] head = lines.getFirst().split(" +", 3);
        String handler = null;
        Audited audit = null;
        List<String> parameters = new ArrayList<>();
        List<Inapplicable> inapplicable = new ArrayList<>();
        List<String> headers = new ArrayList<>();
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        for (String line : lines.subList(1, lines.size())) {
            List<String> words = List.of(line.strip().split(" "));
            List<String> values = words.subList(1, words.size());
            switch (words.getFirst()) {
                case "handler" -> handler = values.getFirst();
                case "query" -> parameters.addAll(values);
                case "lenient" -> traits.add(Trait.LENIENT);
                case "strict" -> traits.add(Trait.STRICT);
                case "reject" -> inapplicable.add(inapplicable(String.join(" ", values)));
                case "header" -> headers.addAll(values);
                case "no-body" -> traits.add(Trait.NO_BODY);
                case "audit" ->
                        audit =
                                new Audited(
                                        values.getFirst(),
                                        values.size() > 1 ? values.get(1) : null);
                case "destructive" -> {
                    parameters.addAll(0, List.of(PlanRequest.DRY_RUN, PlanRequest.PLAN_ID));
                    traits.addAll(Set.of(Trait.DESTRUCTIVE, Trait.STRICT));
                    if (head[0].equals("DELETE")) {
                        traits.add(Trait.NO_BODY);
                    }
                }
                default -> throw new IllegalStateException("Unknown route attribute: " + line);
            }
        }
        return new Route(
                head[0],
                head[1],
                List.copyOf(HttpCall.segments(head[1])),
                RouteRequirement.parse(head[2]),
                handler,
                List.copyOf(parameters),
                List.copyOf(inapplicable),
                List.copyOf(headers),
                Set.copyOf(traits),
                audit);
    }

    private static Inapplicable inapplicable(String text) {
        String[] parts = text.split(": ", 2);
        String[] rule = parts[0].split(" unless ", 2);
        return new Inapplicable(
                List.of(rule[0].split(" ")), rule.length > 1 ? rule[1] : null, parts[1]);
    }
}
