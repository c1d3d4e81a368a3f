package org.etcdbench.core.profile;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.Quantities;

/** Profile settings for the members' initial database. */
record DatabaseLayer(
    Axis<Long> size, Axis<Integer> history, Axis<Integer> free, Axis<Integer> valueSize) {
  private static final long LARGE_BYTES = 1L << 40;

  static DatabaseLayer read(Section section) {
    return new DatabaseLayer(
        section.axis("db-size", (name, text) -> new Database(size(name, text)).sizeBytes()),
        section.axis(
            "db-history",
            (name, text) -> new Database(LARGE_BYTES, Values.count(name, text), 0, 0).history()),
        section.axis(
            "db-free",
            (name, text) -> new Database(LARGE_BYTES, 1, percent(name, text), 0).freePct()),
        section.axis(
            "db-value-size",
            (name, text) ->
                new Database(LARGE_BYTES, 1, 0, Values.bytes(name, text)).valueSizeBytes()));
  }

  private static long size(String name, String text) {
    return Quantities.bytes(text)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    name + " must be a size like 256MiB or 2GiB, got: '" + text + "'"));
  }

  private static int percent(String name, String text) {
    if (!text.matches("\\d{1,3} ?%?")) {
      throw new IllegalArgumentException(
          name + " must be a whole percentage like 25%, got: '" + text + "'");
    }
    return Integer.parseInt(text.replace("%", "").strip());
  }

  DatabaseLayer over(DatabaseLayer below) {
    return new DatabaseLayer(
        size.over(below.size),
        history.over(below.history),
        free.over(below.free),
        valueSize.over(below.valueSize));
  }

  /** The number of databases that {@link #each} returns, or 1 if there are none. */
  double count() {
    return Stream.of(size, history, free, valueSize)
        .mapToDouble(axis -> Math.max(1, axis.values().size()))
        .reduce(1, (a, b) -> a * b);
  }

  /** All combinations, with the size varying fastest; none without {@code db-size}. */
  List<Database> each() {
    if (!size.given() && (history.given() || free.given() || valueSize.given())) {
      throw new IllegalArgumentException(
          "db-history, db-free and db-value-size require db-size; set it, as in -p db-size=1GiB");
    }
    List<Database> all = new ArrayList<>();
    for (int valueBytes : valueSize.orDefault(Database.DEFAULT_VALUE_BYTES).plain()) {
      for (int freePct : free.orDefault(0).plain()) {
        for (int revisions : history.orDefault(1).plain()) {
          size.plain()
              .forEach(bytes -> all.add(new Database(bytes, revisions, freePct, valueBytes)));
        }
      }
    }
    return all;
  }
}
