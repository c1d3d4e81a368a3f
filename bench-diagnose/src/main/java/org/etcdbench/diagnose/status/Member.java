package org.etcdbench.diagnose.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.diagnose.status.Timeline.Seen;
import org.jspecify.annotations.Nullable;

/** Everything that the outputs say about one member. {@link Members} fills it. */
final class Member {
  private final @Nullable String id;
  private final @Nullable String clusterId;
  private final List<Seen<?>> seen = new ArrayList<>();

  /** The results of {@link #all}, which rules ask for repeatedly. */
  private final Map<Class<?>, List<Seen<?>>> byKind = new HashMap<>();

  private String name = "";

  /**
   * Creates a member without observations.
   *
   * @param id null if it is known only by an address
   * @param clusterId null if no output states it
   */
  Member(@Nullable String id, @Nullable String clusterId) {
    this.id = id;
    this.clusterId = clusterId;
  }

  Optional<String> id() {
    return Optional.ofNullable(id);
  }

  Optional<String> clusterId() {
    return Optional.ofNullable(clusterId);
  }

  /** Its address, or its ID if other members have that address too. */
  String name() {
    return name;
  }

  void named(String other) {
    name = other;
  }

  void add(Seen<?> observation) {
    seen.add(observation);
    byKind.clear();
  }

  /** Its observations of one kind, in the order in which they were read. */
  <T extends Observation> List<Seen<T>> all(Class<T> kind) {
    return byKind
        .computeIfAbsent(
            kind, first -> seen.stream().filter(one -> kind.isInstance(one.what())).toList())
        .stream()
        .map(one -> new Seen<>(kind.cast(one.what()), one.when()))
        .toList();
  }

  /** The name that the member list gives it. */
  Optional<String> listedName() {
    return all(Observation.Listed.class).stream()
        .map(one -> one.what().entry())
        .filter(MemberEntry::started)
        .map(MemberEntry::name)
        .findFirst();
  }
}
