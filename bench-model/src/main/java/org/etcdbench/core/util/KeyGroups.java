package org.etcdbench.core.util;

import static org.etcdbench.core.util.KeyNames.ALL;
import static org.etcdbench.core.util.KeyNames.RUNS;

import com.google.common.base.CharMatcher;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Groups keys by their first two segments, such as {@code /registry/pods}. The segments that {@link
 * KeyNames} does not show are hashed. To bound the number of groups, numerous siblings are merged
 * into one, such as {@code /users/*}. Not thread-safe.
 *
 * @param <T> the statistics of a group
 */
public final class KeyGroups<T> {
  /** A few individual keys, such as locks or counters, are worth listing separately. */
  private static final int MAX_OBJECTS = 20;

  /** Kubernetes has up to a few hundred kinds. More names suggest data such as customer IDs. */
  private static final int MAX_KINDS = 300;

  /** The path under which the keys of all etcd-bench runs are grouped. */
  public static final String BENCH_PATH = RUNS + ALL + "/";

  /** Kubernetes and OpenShift store a custom resource below its API group, which has a dot. */
  private static final Pattern API_GROUP =
      Pattern.compile("/(?:registry|kubernetes\\.io)/[^/]*\\.[^/]*");

  /** Nothing after this many slashes affects a key's group. */
  private static final int MAX_SLASHES = 4;

  private static final int MAX_CACHED = 20_000;
  private static final int MAX_CACHED_BYTES = 200;

  private final Function<String, T> create;
  private final BiConsumer<T, T> merge;
  private final boolean splitApiGroups;

  /** Spares most of a database's millions of keys the patterns and hashes. */
  private final Map<String, T> byDirectory = new HashMap<>();

  private final NavigableMap<String, T> byPath = new TreeMap<>();
  private final Map<String, Set<String>> objects = new HashMap<>();
  private final Map<String, Set<String>> kinds = new HashMap<>();

  /**
   * Creates an empty set of groups.
   *
   * @param create makes the statistics for a path
   * @param merge adds the second statistics to the first
   * @param splitApiGroups whether each custom resource of Kubernetes has its own group
   */
  public KeyGroups(Function<String, T> create, BiConsumer<T, T> merge, boolean splitApiGroups) {
    this.create = create;
    this.merge = merge;
    this.splitApiGroups = splitApiGroups;
  }

  /** All groups, in the order of their paths. */
  public List<T> all() {
    return List.copyOf(byPath.values());
  }

  /** The group of a key, until a later key causes a merge. */
  public T of(byte[] key) {
    int slashes = 0;
    int end = 0;
    for (int i = 0; i < key.length && slashes < MAX_SLASHES; i++) {
      if (key[i] == '/') {
        slashes++;
        end = i + 1;
      }
    }
    String directory = new String(key, 0, end, StandardCharsets.ISO_8859_1);
    T known = byDirectory.get(directory);
    if (known != null) {
      return known;
    }
    String path = path(new String(key, StandardCharsets.UTF_8));
    T group = byPath.computeIfAbsent(path, create);
    if ((path.endsWith(ALL) || slashesIn(path) < slashes) && end <= MAX_CACHED_BYTES) {
      if (byDirectory.size() == MAX_CACHED) {
        byDirectory.clear();
      }
      byDirectory.put(directory, group);
    }
    return group;
  }

  /** The path of a known key's group, with a hash for the rest of the key. */
  public String hide(byte[] key) {
    String text = new String(key, StandardCharsets.UTF_8);
    String path = path(text);
    if (path.endsWith(ALL)) {
      return path.substring(0, path.length() - 1) + KeyNames.hash(text);
    }
    return slashesIn(path) == slashesIn(text) ? path : path + "/" + KeyNames.hash(text);
  }

  /** A group's path with its hashes replaced by the segments of one of its keys. */
  public static String reveal(String path, String key) {
    String[] shown = path.split("/", -1);
    String[] actual = key.split("/", -1);
    return IntStream.range(0, shown.length)
        .mapToObj(i -> shown[i].startsWith("#") && i < actual.length ? actual[i] : shown[i])
        .collect(Collectors.joining("/"));
  }

  private static int slashesIn(String text) {
    return CharMatcher.is('/').countIn(text);
  }

  private String path(String key) {
    int run = key.startsWith(RUNS) ? key.indexOf('/', RUNS.length()) : -1;
    if (run > 0) {
      return key.indexOf('/', run + 1) < 0 ? BENCH_PATH + ALL : child(BENCH_PATH, key, run + 1);
    }
    int from = key.startsWith("/") ? 1 : 0;
    String parent = child(key.substring(0, from), key, from);
    int first = key.indexOf('/', from);
    if (first < 0 || parent.endsWith(ALL)) {
      return parent;
    }
    String path = child(parent + "/", key, first + 1);
    return splitApiGroups && API_GROUP.matcher(path).matches()
        ? child(path + "/", key, path.length() + 1)
        : path;
  }

  /**
   * Returns the path with the key's next segment, or with a wildcard if the parent has too many
   * children.
   */
  private String child(String parent, String key, int from) {
    int end = key.indexOf('/', from);
    String name = key.substring(from, end < 0 ? key.length() : end);
    boolean kind = end >= 0 && KeyNames.isKind(parent, name);
    int limit = kind ? MAX_KINDS : MAX_OBJECTS;
    Set<String> siblings =
        (kind ? kinds : objects).computeIfAbsent(parent, path -> new HashSet<>());
    if (siblings.size() > limit) {
      return parent + ALL;
    }
    String path = parent + (KeyNames.isPublic(parent, name, end < 0) ? name : KeyNames.hash(name));
    if (siblings.add(path) && siblings.size() > limit) {
      merge(siblings, byPath.computeIfAbsent(parent + ALL, create));
      return parent + ALL;
    }
    return path;
  }

  private void merge(Set<String> siblings, T into) {
    byDirectory.clear();
    for (String sibling : siblings) {
      Optional.ofNullable(byPath.remove(sibling)).ifPresent(group -> merge.accept(into, group));
      Map<String, T> below = byPath.subMap(sibling + "/", sibling + "/" + Character.MAX_VALUE);
      below.values().forEach(group -> merge.accept(into, group));
      below.clear();
    }
  }
}
