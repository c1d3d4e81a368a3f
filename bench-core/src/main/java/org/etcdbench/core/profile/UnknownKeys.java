package org.etcdbench.core.profile;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Describes a key that is not allowed, and names those that the user may have meant. */
final class UnknownKeys {
  /** More keys than this do not fit on a line or two. */
  private static final int MAX_LISTED = 12;

  private static final int MAX_SUGGESTED = 3;
  private static final String REFERENCE = "docs/reference/profile-keys.md lists all keys";

  /** The words of other load generators, and of the reports. */
  private static final Map<String, List<String>> SYNONYMS =
      Map.ofEntries(
          Map.entry("measurement.time", List.of("duration", "time")),
          Map.entry("measurement.requests", List.of("requests")),
          Map.entry("measurement.total", List.of("total")),
          Map.entry("measurement.iterations", List.of("iterations")),
          Map.entry("time", List.of("duration")),
          Map.entry("scenarios", List.of("test", "tests", "workload", "workloads", "benchmarks")),
          Map.entry("members", List.of("sizes", "cluster-size", "replicas")),
          Map.entry("clients", List.of("concurrency", "threads", "vus")),
          Map.entry("conns", List.of("connections")),
          Map.entry("rate", List.of("qps", "rps")),
          Map.entry("runs", List.of("repeat", "repetitions")),
          Map.entry("operation", List.of("op")));

  private UnknownKeys() {}

  /** The message for a key in a map of a profile. */
  static String inFile(String key, List<String> allowed) {
    String hint =
        Keys.TOP.contains(key)
            ? " ('" + key + "' is a top-level key)"
            : question(nearest(key, allowed).stream().map(UnknownKeys::asYaml).toList());
    return "unknown key '"
        + key
        + "'"
        + hint
        + "; "
        + (allowed.size() <= MAX_LISTED
            ? "allowed here: " + String.join(", ", allowed)
            : REFERENCE);
  }

  /** The message for a key that {@code -p} does not accept. */
  static String inOverride(String key) {
    if (Keys.OVERRIDE.contains(key + ".NAME")) {
      return "'" + key + "' is a map; set one entry with -p " + key + ".NAME=VALUE";
    }
    if (!Keys.TOP.contains(key)) {
      return "unknown key '" + key + "'" + question(nearest(key, Keys.OVERRIDE)) + "; " + REFERENCE;
    }
    List<String> entries = Keys.OVERRIDE.stream().filter(one -> one.startsWith(key + ".")).toList();
    return "'"
        + key
        + "' cannot be overridden; "
        + (entries.isEmpty()
            ? "set it in a copy of the profile"
            : "-p accepts its keys: " + String.join(", ", entries));
  }

  /** Synonyms, or else the closest spelling, or else keys that contain the word. */
  private static List<String> nearest(String key, List<String> allowed) {
    String word = key.toLowerCase(Locale.ROOT).replace('_', '-');
    List<String> synonyms =
        Stream.concat(
                SYNONYMS.entrySet().stream()
                    .filter(entry -> entry.getValue().contains(word))
                    .map(Map.Entry::getKey),
                Stream.of(word).filter(Keys.OVERRIDE::contains))
            .filter(meant -> allowed.contains(meant) || allowed.contains(meant.split("\\.", 2)[0]))
            .sorted()
            .toList();
    if (!synonyms.isEmpty()) {
      return synonyms;
    }
    return Spelling.nearest(word, allowed)
        .map(List::of)
        .orElseGet(
            () ->
                allowed.stream()
                    .filter(one -> List.of(one.split("[-.]", -1)).contains(word))
                    .limit(MAX_SUGGESTED)
                    .toList());
  }

  /** A file has no dotted keys. */
  private static String asYaml(String key) {
    return key.replaceFirst("\\.(.*)", ": {$1: ...}");
  }

  private static String question(List<String> keys) {
    return keys.isEmpty() ? "" : " (did you mean '" + String.join("' or '", keys) + "'?)";
  }
}
