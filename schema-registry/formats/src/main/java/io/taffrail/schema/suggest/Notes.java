package io.taffrail.schema.suggest;

import java.util.ArrayList;
import java.util.List;

/** Human-readable notes on the uncertain parts of an inference. */
final class Notes {

    private static final int SHOWN_MAX = 20;

    private final List<String> shown = new ArrayList<>();
    private int more;

    void add(String sentence) {
        if (shown.size() < SHOWN_MAX) {
            shown.add(sentence);
        } else {
            more++;
        }
    }

    List<String> all() {
        List<String> all = new ArrayList<>(shown);
        if (more > 0) {
            all.add("and " + more + " more similar notes");
        }
        return List.copyOf(all);
    }
}
