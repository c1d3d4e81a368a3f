package org.etcdbench.report.trend;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.result.PairSide;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.report.util.Groups;

/** Finds the results that were measured together, and the reference of each. */
public final class Pairs {
  private static final Comparator<ResultSummary> BY_START =
      Comparator.comparing(ResultSummary::startedAt).thenComparing(ResultSummary::id);

  /**
   * A build and its reference.
   *
   * @param side the build's index in its comparison; above 1 if that had more than two sides
   */
  public record Pair(ResultSummary reference, ResultSummary build, int side) {}

  private final List<ResultSummary> results;
  private final Map<String, Pair> byBuild = new HashMap<>();
  private final Set<String> references = new HashSet<>();
  private final Set<String> pairedProfiles = new HashSet<>();

  /** Pairs results, which may be in any order. */
  public Pairs(List<ResultSummary> results) {
    this.results = results.stream().sorted(BY_START).toList();
    List<ResultSummary> sides =
        this.results.stream().filter(result -> result.comparedRuns() != null).toList();
    addRecorded(sides);
    Groups.by(
            sides.stream().filter(side -> side.profile().pairSide().isEmpty()).toList(),
            side -> side.profile().name())
        .values()
        .forEach(this::addOverlapping);
  }

  private void addRecorded(List<ResultSummary> sides) {
    Map<String, ResultSummary> byId = new HashMap<>();
    sides.forEach(side -> byId.put(side.id(), side));
    for (ResultSummary build : sides) {
      Optional<PairSide> place = build.profile().pairSide().filter(side -> side.index() > 0);
      place
          .map(side -> byId.get(side.partner()))
          .ifPresent(reference -> add(new Pair(reference, build, place.orElseThrow().index())));
    }
  }

  /** Results without a recorded partner belong together if their times overlap. */
  private void addOverlapping(List<ResultSummary> ofProfile) {
    List<ResultSummary> group = new ArrayList<>();
    for (ResultSummary side : ofProfile) {
      if (!group.stream().allMatch(earlier -> overlaps(earlier, side))) {
        addGroup(group);
        group.clear();
      }
      group.add(side);
    }
    addGroup(group);
  }

  private static boolean overlaps(ResultSummary earlier, ResultSummary later) {
    return later.startedAt().isBefore(earlier.endedAt())
        && !earlier.variant().equals(later.variant());
  }

  /** Sides start in the order in which they were given, which their letters show too. */
  private void addGroup(List<ResultSummary> group) {
    List<ResultSummary> sides = new ArrayList<>(group);
    if (sides.stream().allMatch(side -> name(side).matches("[a-z]"))) {
      sides.sort(Comparator.comparing(Pairs::name));
    }
    for (int i = 1; i < sides.size(); i++) {
      add(new Pair(sides.get(0), sides.get(i), i));
    }
  }

  private static String name(ResultSummary side) {
    return side.variant().orElse("");
  }

  private void add(Pair pair) {
    byBuild.put(pair.build().id(), pair);
    references.add(pair.reference().id());
    pairedProfiles.add(pair.build().profile().name());
  }

  /** The number of pairs. */
  public int count() {
    return byBuild.size();
  }

  /** The pair in which this result is the build; empty if it has no reference. */
  public Optional<Pair> of(ResultSummary build) {
    return Optional.ofNullable(byBuild.get(build.id()));
  }

  /** The results that a trend has a point for, oldest first: builds, and unpaired results. */
  public List<ResultSummary> followed() {
    return results.stream()
        .filter(result -> !references.contains(result.id()) && !lacksPartner(result))
        .toList();
  }

  /**
   * The sides whose partner is missing. If no result of a profile has one, only one side was kept
   * on purpose, and it is followed like any other result.
   */
  public List<ResultSummary> withoutPartner() {
    return results.stream().filter(this::lacksPartner).toList();
  }

  private boolean lacksPartner(ResultSummary result) {
    return result.isSide()
        && pairedProfiles.contains(result.profile().name())
        && !references.contains(result.id())
        && !byBuild.containsKey(result.id());
  }

  /** The newest results, counting both sides of a pair as one. */
  public List<ResultSummary> last(int count) {
    List<ResultSummary> followed = followed();
    Set<String> ids = new HashSet<>();
    for (ResultSummary one :
        followed.subList(Math.max(0, followed.size() - count), followed.size())) {
      ids.add(one.id());
      of(one).ifPresent(pair -> ids.add(pair.reference().id()));
    }
    return results.stream().filter(result -> ids.contains(result.id())).toList();
  }
}
