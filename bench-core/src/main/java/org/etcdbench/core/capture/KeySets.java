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
 * Groups keys by their first two segments, such as {@code /registry/pods}. Segments that may
 * identify an object are hashed. To bound the number of sets, numerous siblings are merged into
 * one, such as {@code /users/*}. Not thread-safe.
 */
final class KeySets {
  /** A few individual keys, such as locks or counters, are worth listing separately. */
  private static final int MAX_OBJECTS = 20;

  /** Kubernetes has up to a few hundred kinds. More names suggest data such as customer IDs. */
  private static final int MAX_KINDS = 300;

  private static final int SALT_BYTES = 16;
  private static final String ALL = "*";

  /** The prefix of etcd-bench's own keys, followed by the run name and the key set name. */
  private static final String RUNS = "/etcd-bench/";

  /** The path under which the keys of all etcd-bench runs are grouped. */
  static final String BENCH_PATH = RUNS + ALL + "/";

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

  KeySet of(byte[] key) {
    String text = new String(key, StandardCharsets.UTF_8);
    int run = text.startsWith(RUNS) ? text.indexOf('/', RUNS.length()) : -1;
    if (run > 0) {
      int name = text.indexOf('/', run + 1);
      return set(
          name < 0 ? BENCH_PATH + ALL : child(BENCH_PATH, text.substring(run + 1, name), false));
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

  /** Returns the child's path, or a wildcard path if the parent has too many children. */
  private String child(String parent, String name, boolean last) {
    KeyLevel level = last ? KeyLevel.last(name, salt) : KeyLevel.inner(name, salt);
    Map<String, Set<String>> known = level.kind() ? kinds : objects;
    int limit = level.kind() ? MAX_KINDS : MAX_OBJECTS;
    Set<String> siblings = known.computeIfAbsent(parent, path -> new HashSet<>());
    if (siblings.size() > limit) {
      return parent + ALL;
    }
    String path = parent + level.shown();
    if (siblings.add(path) && siblings.size() > limit) {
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
