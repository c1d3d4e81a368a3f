package org.etcdbench.diagnose.fault;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Groups the identifiers that were joined, directly or through others. */
public final class DisjointSets {
  /** A forest, in which a root has no entry. */
  private final Map<String, String> parents = new HashMap<>();

  public void join(Collection<String> identifiers) {
    List<String> roots = List.copyOf(roots(identifiers));
    for (int i = 1; i < roots.size(); i++) {
      parents.put(roots.get(i), roots.get(0));
    }
  }

  /** One identifier for each group that has any of these. */
  public Set<String> roots(Collection<String> identifiers) {
    return identifiers.stream()
        .map(this::root)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private String root(String identifier) {
    String root = identifier;
    for (String parent = parents.get(root); parent != null; parent = parents.get(root)) {
      root = parent;
    }
    if (!root.equals(identifier)) {
      parents.put(identifier, root);
    }
    return root;
  }
}
