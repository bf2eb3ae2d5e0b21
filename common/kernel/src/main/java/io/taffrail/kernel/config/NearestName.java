package io.taffrail.kernel.config;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Suggests the intended name for one that does not exist. */
public final class NearestName {

    /** One wrong letter is allowed, plus one for every this many letters. */
    private static final int LETTERS_FOR_EACH_MISTAKE = 8;

    private NearestName() {}

    /** The name with the smallest edit distance, or null if all are too different. */
    public static @Nullable String of(String given, Collection<String> names) {
        int distanceMin = 2 + given.length() / LETTERS_FOR_EACH_MISTAKE;
        String nearest = null;
        for (String name : names) {
            int distance = distance(given, name);
            if (distance < distanceMin) {
                distanceMin = distance;
                nearest = name;
            }
        }
        return nearest;
    }

    /** The Levenshtein distance: the number of letters to add, remove or replace. */
    private static int distance(String from, String to) {
        int[] above = new int[to.length() + 1];
        for (int j = 0; j < above.length; j++) {
            above[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int[] row = new int[above.length];
            row[0] = i;
            for (int j = 1; j < row.length; j++) {
                int replaced = above[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replaced, 1 + Math.min(above[j], row[j - 1]));
            }
            above = row;
        }
        return above[to.length()];
    }
}
