package org.etcdbench.report.trend;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.etcdbench.report.util.Groups;

/**
 * Divides a series where its points stop being comparable: at another reference, or another
 * revision of the measuring method. A stretch that returns to an earlier one's is analyzed with it.
 *
 * @param all in chronological order
 */
public record Stretches(List<Stretch> all) {
  public Stretches {
    all = List.copyOf(all);
  }

  /**
   * Consecutive points.
   *
   * @param to exclusive
   * @param group equal for stretches that can be compared
   */
  public record Stretch(int from, int to, int group) {}

  /** Divides points, each of which is represented by what it must share with the others. */
  static <T> Stretches of(List<T> points, BiPredicate<T, T> comparable) {
    List<Stretch> all = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= points.size(); to++) {
      if (to == points.size() || !comparable.test(points.get(to), points.get(to - 1))) {
        int same = all.size() - 1;
        while (same >= 0 && !comparable.test(points.get(from), points.get(all.get(same).to - 1))) {
          same--;
        }
        all.add(new Stretch(from, to, same < 0 ? all.size() : all.get(same).group));
        from = to;
      }
    }
    return new Stretches(all);
  }

  /** The index of the first point of each stretch but the first. */
  List<Integer> restarts() {
    return all.stream().skip(1).map(Stretch::from).toList();
  }

  /** The indices of each set of comparable points, in ascending order. */
  List<int[]> groups() {
    return Groups.by(all, Stretch::group).values().stream().map(Stretches::indices).toList();
  }

  /** The indices of the points that can be compared with this one, in ascending order. */
  int[] comparableWith(int index) {
    return all.stream()
        .filter(own -> own.from <= index && index < own.to)
        .findFirst()
        .map(own -> indices(all.stream().filter(other -> other.group == own.group).toList()))
        .orElseGet(() -> new int[0]);
  }

  private static int[] indices(List<Stretch> stretches) {
    return stretches.stream().flatMapToInt(one -> IntStream.range(one.from, one.to)).toArray();
  }
}
