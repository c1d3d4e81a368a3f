package org.etcdbench.diagnose.capture;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;

/** Describes key sets, and whether each figure is measured, sampled or assumed. */
final class SetText {
  private static final int PERCENT = 100;

  /** The number of idle sets that fit on one line. */
  private static final int MAX_IDLE = 6;

  private SetText() {}

  /** Describes a set's key count and change rates. */
  static String keys(KeySet set, CapturedActivity activity) {
    String changes =
        Stream.of(
                change(set.updated(), "updates", activity),
                change(set.created(), "creates", activity),
                change(set.deleted(), "deletes", activity))
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(", "));
    long leasedPct = set.leased() == 0 ? 0 : Math.max(1, PERCENT * set.leased() / set.written());
    return set.path()
        + ": "
        + Units.groupedCount(set.keys(), "key")
        + (changes.isEmpty() ? "" : ", " + changes)
        + (leasedPct == 0 ? "" : ", " + leasedPct + "% of writes with a lease")
        + " (measured)";
  }

  private static String change(long count, String what, CapturedActivity activity) {
    return count == 0 ? "" : Units.threeDigits(activity.perSec(count)) + " " + what + "/s";
  }

  /** Describes a set's value sizes. */
  static String values(KeySet set) {
    List<String> known = new ArrayList<>();
    if (set.written() > 0) {
      known.add(
          "mean "
              + Units.number(Math.round((double) set.writtenBytes() / set.written()))
              + " ("
              + Units.number(set.written())
              + " writes, measured)");
    }
    set.sampled()
        .ifPresent(
            sizes ->
                known.add(
                    "median "
                        + Units.number(sizes.median())
                        + ", p90 "
                        + Units.number(sizes.p90())
                        + ", largest "
                        + Units.number(sizes.largest())
                        + " ("
                        + Units.groupedCount(sizes.count(), "key")
                        + ", sampled)"));
    return "value size in bytes: " + (known.isEmpty() ? "assumed" : String.join("; ", known));
  }

  /** The largest sets whose keys did not change while others did; empty if there is none. */
  static String idle(CapturedActivity activity) {
    boolean written = activity.sets().stream().anyMatch(set -> set.changes() > 0);
    List<KeySet> idle =
        bySize(activity).stream().filter(set -> written && set.changes() == 0).toList();
    String more = idle.size() > MAX_IDLE ? ", and " + (idle.size() - MAX_IDLE) + " more" : "";
    return idle.stream()
        .limit(MAX_IDLE)
        .map(
            set ->
                set.path()
                    + " ("
                    + Units.groupedCount(set.keys(), "key")
                    + ", about "
                    + Units.bytes(bytes(set))
                    + ")")
        .collect(Collectors.joining(", ", "", more));
  }

  /** Formats all sets as a table, largest first; empty if there are no keys. */
  static List<String> table(CapturedActivity activity) {
    List<String> lines = new ArrayList<>();
    for (KeySet set : bySize(activity)) {
      lines.add(line(Units.number(set.keys()), Units.bytes(bytes(set)), set.path()));
    }
    if (!lines.isEmpty()) {
      lines.add(0, line("keys", "bytes", "prefix"));
    }
    return lines;
  }

  private static String line(String keys, String bytes, String path) {
    return String.format(Locale.ROOT, "%12s  %10s  %s", keys, bytes, path);
  }

  private static List<KeySet> bySize(CapturedActivity activity) {
    return activity.sets().stream()
        .filter(set -> set.keys() > 0)
        .sorted(Comparator.comparingLong(SetText::bytes).reversed())
        .toList();
  }

  private static long bytes(KeySet set) {
    double valueBytes = set.sampled().map(ValueSizes::mean).orElse(0.0);
    return Math.round(set.keys() * (set.keySizeBytes() + valueBytes));
  }
}
