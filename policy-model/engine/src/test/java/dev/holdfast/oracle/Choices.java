package dev.holdfast.oracle;

import java.util.ArrayList;
import java.util.List;

/** Every way to choose. */
final class Choices {
    private Choices() {}

    /** All subsets of one size. */
    static <T> List<List<T>> subsets(List<T> all, int size) {
        List<List<T>> subsets = new ArrayList<>();
        choose(all, size, 0, new ArrayList<>(), subsets);
        return subsets;
    }

    private static <T> void choose(
            List<T> all, int size, int from, List<T> chosen, List<List<T>> subsets) {
        if (chosen.size() == size) {
            subsets.add(List.copyOf(chosen));
            return;
        }
        for (int i = from; i <= all.size() - (size - chosen.size()); i++) {
            chosen.add(all.get(i));
            choose(all, size, i + 1, chosen, subsets);
            chosen.removeLast();
        }
    }

    /** Every list that takes one of each. */
    static <T> List<List<T>> oneOfEach(List<List<T>> options) {
        List<List<T>> lists = List.of(List.of());
        for (List<T> option : options) {
            List<List<T>> longer = new ArrayList<>();
            for (List<T> list : lists) {
                for (T one : option) {
                    List<T> more = new ArrayList<>(list);
                    more.add(one);
                    longer.add(more);
                }
            }
            lists = longer;
        }
        return lists;
    }
}
