package org.etcdbench.cluster.ssh;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import com.google.common.primitives.Ints;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An Ansible inventory in INI format: groups, {@code :children}, {@code :vars} and ranges. As in
 * Ansible, a host's variables override those of its groups. Among groups, the deepest wins, then
 * the one with the highest {@code ansible_group_priority}, then the last by name.
 */
final class Inventory {
  private static final String ALL = "all";
  private static final String PRIORITY = "ansible_group_priority";
  private static final int MAX_HOSTS = 10_000;
  private static final int MAX_GROUPS = 1_000;
  private static final Pattern SECTION =
      Pattern.compile("\\s*\\[([\\w.-]+)(?::(vars|children))?\\]\\s*(?:[#;].*)?");
  private static final Pattern QUOTED = Pattern.compile("([\"'])(.*?)\\1\\s*(?:#.*)?");

  private record Group(Set<String> hosts, Set<String> children, Map<String, String> variables) {}

  private final Map<String, HostEntry> hosts = new LinkedHashMap<>();
  private final Map<String, Group> groups = new LinkedHashMap<>();
  private final Set<String> ignored = new TreeSet<>();
  private int listed;

  /** Whether a text has sections or Ansible's variables. */
  static boolean recognizes(List<String> lines) {
    return lines.stream()
        .anyMatch(
            line ->
                SECTION.matcher(line).matches()
                    || line.split("#", 2)[0].toLowerCase(Locale.ROOT).contains("ansible_"));
  }

  Inventory(String source, List<String> lines) {
    Group group = group(ALL);
    String kind = "hosts";
    for (int i = 0; i < lines.size(); i++) {
      String place = source + ", line " + (i + 1);
      Matcher section = SECTION.matcher(lines.get(i));
      if (section.matches()) {
        group = group(section.group(1));
        kind = Objects.requireNonNullElse(section.group(2), "hosts");
      } else if (kind.equals("vars")) {
        addVariable(lines.get(i), group.variables());
      } else {
        for (HostLine line : HostLine.split(place, lines.get(i), false)) {
          if (kind.equals("children")) {
            group.children().add(line.first());
          } else {
            addHosts(line, group);
          }
        }
      }
      if (groups.size() > MAX_GROUPS) {
        throw new IllegalArgumentException(
            place + ": an inventory can have at most " + MAX_GROUPS + " groups");
      }
    }
  }

  private Group group(String name) {
    return groups.computeIfAbsent(
        name, any -> new Group(new LinkedHashSet<>(), new LinkedHashSet<>(), new HashMap<>()));
  }

  /** The value is the rest of the line, without quotes and a comment. */
  private void addVariable(String line, Map<String, String> variables) {
    String[] parts = line.split("=", 2);
    if (parts.length == 2) {
      Matcher quoted = QUOTED.matcher(parts[1].strip());
      set(
          parts[0].strip().toLowerCase(Locale.ROOT),
          quoted.matches() ? quoted.group(2) : parts[1].split("\\s#", 2)[0].strip(),
          variables);
    }
  }

  private void set(String key, String value, Map<String, String> variables) {
    if (HostEntry.isRead(key) || key.equals(PRIORITY)) {
      variables.put(key, value);
    } else if (key.matches("ansible_(ssh_(common_|extra_)?args|ssh_pass|password)")) {
      ignored.add(key);
    }
  }

  private void addHosts(HostLine line, Group group) {
    Map<String, String> variables = new HashMap<>();
    line.settings().forEach((key, value) -> set(key, value, variables));
    for (String name : expanded(line)) {
      hosts
          .computeIfAbsent(name, any -> new HostEntry(line, name, new HashMap<>()))
          .settings()
          .putAll(variables);
      group.hosts().add(name);
    }
  }

  private List<String> expanded(HostLine line) {
    List<String> names = HostRange.expand(line);
    listed += names.size();
    if (listed > MAX_HOSTS) {
      throw line.error("an inventory can list at most " + MAX_HOSTS + " hosts");
    }
    return names;
  }

  /** Variables that would change how Ansible connects, and have no effect here. */
  Set<String> ignored() {
    return ignored;
  }

  Set<String> groups() {
    return groups.keySet();
  }

  /** The names of a group's hosts, including those of its children, in order. */
  Set<String> hostsOf(String group) {
    if (group.equals(ALL)) {
      return hosts.keySet();
    }
    Set<String> names = new LinkedHashSet<>();
    family(group).forEach(name -> names.addAll(group(name).hosts()));
    return names;
  }

  /** A group and its descendants. */
  private Set<String> family(String group) {
    Set<String> seen = new LinkedHashSet<>();
    Deque<String> waiting = new ArrayDeque<>(List.of(group));
    while (!waiting.isEmpty()) {
      String name = waiting.remove();
      if (groups.containsKey(name) && seen.add(name)) {
        waiting.addAll(group(name).children());
      }
    }
    return seen;
  }

  private int priority(String group) {
    return Objects.requireNonNullElse(
        Ints.tryParse(group(group).variables().getOrDefault(PRIORITY, "")), 1);
  }

  /** The length of each group's longest path from {@code all}. A cycle ends the search. */
  private Map<String, Integer> depths() {
    Multiset<String> parents = HashMultiset.create();
    groups.values().forEach(group -> parents.addAll(group.children()));
    Deque<String> waiting =
        new ArrayDeque<>(Sets.difference(groups.keySet(), parents.elementSet()));
    Map<String, Integer> depths = new HashMap<>(Map.of(ALL, 0));
    while (!waiting.isEmpty()) {
      String name = waiting.remove();
      int depth = depths.computeIfAbsent(name, root -> 1);
      for (String child : group(name).children()) {
        depths.merge(child, depth + 1, Math::max);
        if (parents.remove(child, 1) == 1 && groups.containsKey(child)) {
          waiting.add(child);
        }
      }
    }
    return depths;
  }

  /** These hosts, with the variables of their groups. */
  List<HostEntry> entries(Set<String> names) {
    Map<String, Set<String>> families = new HashMap<>();
    groups.forEach(
        (name, group) -> {
          if (!name.equals(ALL) && !group.variables().isEmpty()) {
            families.put(name, family(name));
          }
        });
    Map<String, Integer> depths = depths();
    List<String> order = new ArrayList<>(new TreeSet<>(families.keySet()));
    order.sort(
        Comparator.<String>comparingInt(name -> depths.getOrDefault(name, 1))
            .thenComparingInt(this::priority));
    List<HostEntry> entries = new ArrayList<>();
    for (String name : names) {
      Map<String, String> variables = new HashMap<>(group(ALL).variables());
      order.stream()
          .filter(
              group ->
                  families.getOrDefault(group, Set.of()).stream()
                      .anyMatch(one -> group(one).hosts().contains(name)))
          .forEach(group -> variables.putAll(group(group).variables()));
      variables.remove(PRIORITY);
      HostEntry own = Objects.requireNonNull(hosts.get(name));
      boolean inherits = !own.settings().keySet().containsAll(variables.keySet());
      String place = own.line().place() + (inherits ? " or the :vars of its groups" : "");
      variables.putAll(own.settings());
      entries.add(new HostEntry(new HostLine(place, own.line().words()), name, variables));
    }
    return entries;
  }
}
