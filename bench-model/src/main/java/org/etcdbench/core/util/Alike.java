package org.etcdbench.core.util;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Members that have the same state, so that a message can give that state once.
 *
 * @param members at least one
 */
public record Alike<T>(String state, List<T> members) {
  /** Groups members by their state, in order of first occurrence. */
  public static <T> List<Alike<T>> groups(List<T> members, Function<T, String> state) {
    return members.stream()
        .collect(Collectors.groupingBy(state, LinkedHashMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .map(group -> new Alike<>(group.getKey(), group.getValue()))
        .toList();
  }

  /** Lists the members by the given name. */
  public String names(Function<T, String> name) {
    return Words.list(members.stream().map(name).toList());
  }

  /** Chooses the words that agree with the number of members. */
  public String form(String singular, String plural) {
    return members.size() == 1 ? singular : plural;
  }
}
