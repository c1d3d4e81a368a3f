package org.etcdbench.report.scaleout;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/**
 * A change of membership to predict.
 *
 * @param sizes the sizes to grow or shrink to; empty for the size that the other changes leave
 * @param replaced each leaves, and a new member joins instead
 * @param leader the member that leads afterwards; empty to keep the leader
 * @param linkBytesPerSec the speed of the leader's link; empty to take it from the result
 */
public record MembershipPlan(
    List<Integer> sizes,
    NewMembers joining,
    List<String> removed,
    List<String> replaced,
    Optional<String> leader,
    OptionalDouble linkBytesPerSec) {
  /** The default of etcd's {@code --election-timeout}. */
  private static final double ELECTION_TIMEOUT_MS = 1_000;

  public MembershipPlan {
    sizes = sizes.stream().distinct().sorted().toList();
    removed = removed.stream().distinct().toList();
    replaced = replaced.stream().distinct().toList();
    if (sizes.stream().anyMatch(size -> size < 1 || size > Scenario.MAX_MEMBERS)) {
      throw new IllegalArgumentException(
          "specify cluster sizes of at least 1 and at most "
              + Scenario.MAX_MEMBERS
              + " members, got: "
              + sizes);
    }
    List<String> named =
        Stream.of(removed, replaced, leader.stream().toList()).flatMap(List::stream).toList();
    if (Set.copyOf(named).size() < named.size()) {
      throw new IllegalArgumentException(
          "a member can be removed, replaced or made the leader, but only one of these, got: "
              + named);
    }
  }

  /** A plan that only changes the size. */
  public static MembershipPlan of(List<Integer> sizes, NewMembers joining) {
    return new MembershipPlan(
        sizes, joining, List.of(), List.of(), Optional.empty(), OptionalDouble.empty());
  }

  /** Returns a copy with other new members. */
  public MembershipPlan with(NewMembers others) {
    return new MembershipPlan(sizes, others, removed, replaced, leader, linkBytesPerSec);
  }

  /** Returns a copy for one size. */
  MembershipPlan to(int size) {
    return new MembershipPlan(List.of(size), joining, removed, replaced, leader, linkBytesPerSec);
  }

  MembershipPlan ledBy(String name) {
    return new MembershipPlan(
        sizes, joining, removed, replaced, Optional.of(name), linkBytesPerSec);
  }

  /** Whether the plan says anything about members to add, remove, replace or lead. */
  public boolean describesMembers() {
    return namesMembers() || !sizes.isEmpty() || !joining.candidates().isEmpty();
  }

  /** Whether the plan refers to particular members. */
  public boolean namesMembers() {
    return leader.isPresent() || !leaving().isEmpty();
  }

  /** The removed and the replaced members. */
  public List<String> leaving() {
    return Stream.concat(removed.stream(), replaced.stream()).toList();
  }

  /** The sizes to predict from a cluster of this size. An empty plan grows it to 5 and 7. */
  public List<Integer> sizesFrom(int current) {
    if (namesMembers()) {
      return sizes.isEmpty() ? List.of(current - removed.size()) : sizes;
    }
    if (!sizes.isEmpty()) {
      return sizes.stream().filter(size -> size != current).toList();
    }
    List<Integer> usual = Stream.of(5, 7).filter(size -> size > current).toList();
    return !usual.isEmpty()
        ? usual
        : List.of(current < Scenario.MAX_MEMBERS ? Scenario.MAX_MEMBERS : 7);
  }

  /** The number of members that join a cluster of the current size to reach another. */
  public int added(int current, int size) {
    return Math.max(replaced.size(), size - (current - leaving().size()));
  }

  /** The most members that join a cluster of this size in any outcome. */
  public int mostAdded(int current) {
    return sizesFrom(current).stream().mapToInt(size -> added(current, size)).max().orElse(0);
  }

  /**
   * Checks that the plan can be applied to these voting members.
   *
   * @throws IllegalArgumentException if it cannot; says what to change
   */
  public void check(List<String> members) {
    int current = members.size();
    if (current == 1) {
      throw new IllegalArgumentException(
          "a single member shows nothing about replication; measure at least 3 members");
    }
    List<Integer> targets = sizesFrom(current);
    if (targets.isEmpty()) {
      throw new IllegalArgumentException(
          "the cluster already has "
              + current
              + " members; specify another size, a member to remove or replace, or a leader");
    }
    List<String> leaders = new ArrayList<>(members);
    IntStream.range(0, added(current, targets.get(0)))
        .mapToObj(joining::name)
        .forEach(leaders::add);
    leaving().forEach(name -> requireAmong(members, name));
    leader.ifPresent(name -> requireAmong(leaders, name));
    if (leaving().size() >= current || targets.get(0) <= replaced.size()) {
      throw new IllegalArgumentException(
          "at least one of the current members must stay; remove or replace fewer");
    }
  }

  /** Points out times of the new members that are probably in the wrong unit. */
  public List<String> warnings() {
    return Stream.of(
            warning("sync time", NewMembers.Candidate::syncMs),
            warning("round trip", NewMembers.Candidate::roundTripMs))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<String> warning(String time, Function<NewMembers.Candidate, OptionalDouble> ms) {
    return joining.candidates().stream()
        .flatMapToDouble(one -> ms.apply(one).stream())
        .filter(one -> one >= ELECTION_TIMEOUT_MS)
        .mapToObj(
            one -> BigDecimal.valueOf(one / Units.MS_PER_S).stripTrailingZeros().toPlainString())
        .map(
            seconds ->
                "a member with a "
                    + time
                    + " of "
                    + seconds
                    + " s could hardly work, because etcd's default election timeout is 1 s; did you mean "
                    + seconds
                    + " ms?")
        .findFirst();
  }

  private static void requireAmong(List<String> members, String name) {
    if (!members.contains(name)) {
      throw new IllegalArgumentException(
          "there is no voting member '"
              + name
              + "'; choose among "
              + String.join(", ", members.stream().sorted().toList()));
    }
  }
}
