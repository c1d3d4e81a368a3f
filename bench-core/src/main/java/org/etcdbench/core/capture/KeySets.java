package org.etcdbench.core.capture;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Keys by their first two levels, {@code /registry/pods}. Where a level may name a single object, a
 * hash stands for it; where there are many of those, they are one set, {@code /users/*}, so that
 * there are never many sets. Used by one thread at a time.
 */
final class KeySets {
  /** Few single keys tell something each: a lock, a counter. */
  private static final int MOST_OBJECTS = 20;

  /** A Kubernetes cluster has some hundred kinds; names of more than this are of customers, say. */
  private static final int MOST_KINDS = 300;

  private static final int SALT_BYTES = 16;
  private static final String ALL = "*";

  /** What keys of our own runs begin with; the run's name follows, then what it calls its keys. */
  private static final String RUNS = "/etcd-bench/";

  /** Stands for any run. */
  static final String OURS = RUNS + ALL + "/";

  private final Map<String, KeySet> byPath = new TreeMap<>();
  private final Map<String, Set<String>> objects = new HashMap<>();
  private final Map<String, Set<String>> kinds = new HashMap<>();

  /** Never stored, so that a name cannot be confirmed by hashing a guess. */
  private final byte[] salt = new byte[SALT_BYTES];

  KeySets() {
    new SecureRandom().nextBytes(salt);
  }

  /** All sets, in the order of their paths. */
  List<KeySet> all() {
    return List.copyOf(byPath.values());
  }

  /** The set that a key belongs to. */
  KeySet of(byte[] key) {
    String text = new String(key, StandardCharsets.UTF_8);
    int run = text.startsWith(RUNS) ? text.indexOf('/', RUNS.length()) : -1;
    if (run > 0) {
      int name = text.indexOf('/', run + 1);
      return set(name < 0 ? OURS + ALL : child(OURS, text.substring(run + 1, name), false));
    }
    int from = text.startsWith("/") ? 1 : 0;
    String root = text.substring(0, from);
    int first = text.indexOf('/', from);
    if (first < 0) {
      return set(child(root, text.substring(from), true));
    }
    String parent = child(root, text.substring(from, first), false);
    int second = text.indexOf('/', first + 1);
    return set(
        parent.equals(root + ALL)
            ? parent
            : child(
                parent + "/",
                text.substring(first + 1, second < 0 ? text.length() : second),
                second < 0));
  }

  private KeySet set(String path) {
    return byPath.computeIfAbsent(path, KeySet::new);
  }

  /** The path of what stands below another path, or of all that does if there is too much. */
  private String child(String parent, String name, boolean last) {
    KeyLevel level = last ? KeyLevel.last(name, salt) : KeyLevel.inner(name, salt);
    Map<String, Set<String>> known = level.kind() ? kinds : objects;
    int most = level.kind() ? MOST_KINDS : MOST_OBJECTS;
    Set<String> siblings = known.computeIfAbsent(parent, path -> new HashSet<>());
    if (siblings.size() > most) {
      return parent + ALL;
    }
    String path = parent + level.shown();
    if (siblings.add(path) && siblings.size() > most) {
      merge(siblings, parent + ALL);
      return parent + ALL;
    }
    return path;
  }

  private void merge(Set<String> siblings, String into) {
    List<String> paths = new ArrayList<>(byPath.keySet());
    for (String path : paths) {
      int second = path.indexOf('/', 1);
      if (siblings.contains(path) || (second > 0 && siblings.contains(path.substring(0, second)))) {
        KeySet merged = byPath.remove(path);
        set(into).add(merged);
      }
    }
  }
}
