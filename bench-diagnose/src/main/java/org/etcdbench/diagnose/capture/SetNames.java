package org.etcdbench.diagnose.capture;

import java.util.HashSet;
import java.util.Set;
import org.etcdbench.core.util.KeyGroups;

/** Generates unique key set names from letters, digits, {@code -} and {@code _}. */
final class SetNames {
  private static final int MAX_CHARS = 55;

  private final Set<String> taken = new HashSet<>();

  /** Derives a name such as {@code registry-pods} from the set's prefix. */
  String of(KeySet set) {
    String words =
        set.path()
            .replace(KeyGroups.BENCH_PATH, "")
            .replaceAll("[^A-Za-z0-9_]+", "-")
            .replaceAll("^[-_]+|-+$", "");
    // YAML may parse a name with a leading digit as a number, such as the hash 12e456.
    String full = words.matches("[A-Za-z].*") ? words : ("keys-" + words).replaceAll("-$", "");
    String name = full.substring(0, Math.min(MAX_CHARS, full.length()));
    String free = name;
    for (int i = 2; !taken.add(free); i++) {
      free = name + "-" + i;
    }
    return free;
  }
}
