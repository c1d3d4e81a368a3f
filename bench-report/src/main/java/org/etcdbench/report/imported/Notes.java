package org.etcdbench.report.imported;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.etcdbench.core.scenario.ScenarioKey;

/** Collects warnings and metadata while parsing one file. Not thread-safe. */
final class Notes {
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Set<String> unread = new LinkedHashSet<>();
  private final Set<String> etcdVersions = new LinkedHashSet<>();
  private final Map<ScenarioKey, Integer> contradicted = new EnumMap<>(ScenarioKey.class);

  void warn(String sentence) {
    warnings.add(sentence);
  }

  /** Records columns with unrecognized headings. */
  void unread(String place, List<String> headings) {
    unread.addAll(headings);
    warn(place + ": ignored unrecognized columns: " + String.join(", ", headings));
  }

  /** Returns a message suffix that lists the unrecognized columns, if any. */
  String unread() {
    return unread.isEmpty() ? "" : "; unrecognized columns: " + String.join(", ", unread);
  }

  void etcdVersion(String version) {
    etcdVersions.add(version);
  }

  /** Records that a row's value differs from the user's default. */
  void contradicts(ScenarioKey key) {
    contradicted.merge(key, 1, Integer::sum);
  }

  List<String> etcdVersions() {
    return List.copyOf(etcdVersions);
  }

  List<String> warnings() {
    List<String> all = new ArrayList<>(warnings);
    contradicted.forEach(
        (key, rows) ->
            all.add(
                "-p "
                    + key.label()
                    + " does not override "
                    + rows
                    + (rows == 1 ? " row that has" : " rows that have")
                    + " a different value"));
    return all;
  }
}
