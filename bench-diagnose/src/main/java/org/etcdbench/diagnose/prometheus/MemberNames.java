package org.etcdbench.diagnose.prometheus;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.primitives.ImmutableDoubleArray;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.diagnose.rules.History;

/**
 * Finds the labels that tell the members apart. A member is its ID, and a label is only a name for
 * it: several members may have one {@code instance}, and one member may have several over time.
 */
final class MemberNames {
  private static final String INSTANCE = "instance";
  private static final String POD = "pod";
  private static final String ID = "server_id";

  /** The labels that are tried first if the usual one does not tell the members apart. */
  private static final List<String> PREFERRED = List.of(POD, INSTANCE, "node", "host", "hostname");

  /** Linux derives a start time from the boot time, which it rounds. */
  private static final double START_TOLERANCE_SEC = 2;

  /** Bounds the time for comparing all pairs. Each new address of a pod is a further series. */
  private static final int MAX_TARGETS = 2000;

  /**
   * One series of a member.
   *
   * @param startsSec at each point, the start time of its process; 1 if that is unknown
   */
  record Target(
      Map<String, String> labels, ImmutableDoubleArray startsSec, IntSummaryStatistics span) {
    Target(Map<String, String> labels, double[] startsSec) {
      this(labels, ImmutableDoubleArray.copyOf(startsSec), History.span(List.of(startsSec)));
    }

    String label(String name) {
      return labels.getOrDefault(name, "");
    }
  }

  /** Two series of different processes that ran at the same time. */
  private record Rivals(Target one, Target other) {
    boolean differIn(List<String> labels) {
      return labels.stream().anyMatch(label -> !one.label(label).equals(other.label(label)));
    }
  }

  private final List<Target> targets;
  private final int lagPoints;
  private final List<Rivals> rivals = new ArrayList<>();
  private final List<String> labels;

  /** The latest name of a member, by its earlier ones. */
  private final Map<String, String> renamed = new HashMap<>();

  /**
   * Chooses the labels.
   *
   * @param lagPoints for how many points a series lasts after its last sample
   * @throws EvidenceException if no label tells two members apart
   */
  MemberNames(List<Target> targets, int lagPoints) throws EvidenceException {
    if (targets.size() > MAX_TARGETS) {
      throw new EvidenceException(
          "--prometheus",
          "more than "
              + MAX_TARGETS
              + " targets match; choose one cluster with --selector, or shorten --since");
    }
    this.targets = targets;
    this.lagPoints = lagPoints;
    for (int i = 0; i < targets.size(); i++) {
      for (Target other : targets.subList(0, i)) {
        if (areRivals(targets.get(i), other)) {
          rivals.add(new Rivals(targets.get(i), other));
        }
      }
    }
    this.labels = separatingLabels();
    findRenamed();
  }

  /** Clusters from one chart have the same IDs, so the start times count too. */
  private boolean areRivals(Target one, Target other) {
    boolean sameId = one.label(ID).equals(other.label(ID));
    int shared = 0;
    int different = 0;
    int last = Math.min(one.span().getMax(), other.span().getMax());
    for (int point = Math.max(one.span().getMin(), other.span().getMin()); point <= last; point++) {
      double apartSec = Math.abs(one.startsSec().get(point) - other.startsSec().get(point));
      shared += Double.isNaN(apartSec) ? 0 : 1;
      different += !Double.isNaN(apartSec) && (!sameId || apartSec > START_TOLERANCE_SEC) ? 1 : 0;
    }
    // a member that replaces another overlaps with it briefly
    boolean throughout = shared == one.span().getCount() && shared == other.span().getCount();
    return 2 * different > shared && (different > lagPoints + 1 || throughout);
  }

  private List<String> separatingLabels() throws EvidenceException {
    String usual = usualLabel(targets);
    List<String> others =
        Stream.concat(
                PREFERRED.stream(),
                targets.stream().flatMap(one -> one.labels().keySet().stream()).sorted())
            .filter(label -> !label.equals(ID) && !label.equals("__name__"))
            .distinct()
            .toList();
    Optional<List<String>> found =
        Stream.of(
                Stream.of(List.of(usual)),
                others.stream().filter(this::isOnAll).map(List::of),
                others.stream().map(label -> List.of(usual, label)))
            .flatMap(Function.identity())
            .filter(names -> rivals.stream().allMatch(pair -> pair.differIn(names)))
            .findFirst();
    if (found.isPresent()) {
      return found.get();
    }
    Rivals pair =
        rivals.stream().filter(one -> !one.differIn(List.of(usual))).findFirst().orElseThrow();
    throw new EvidenceException(
        "--prometheus",
        "%s=\"%s\" stands for several members at the same time, such as %s and %s, and no label tells them apart; scrape each member by itself instead of through a load balancer, or narrow --selector"
            .formatted(
                usual, pair.one().label(usual), pair.one().label(ID), pair.other().label(ID)));
  }

  private boolean isOnAll(String label) {
    return targets.stream().noneMatch(one -> one.label(label).isEmpty());
  }

  /**
   * Chooses the label whose values match the members best. A pod of a StatefulSet gets a new
   * address at each restart, whereas the pod of a proxy may change, or serve several members.
   */
  private static String usualLabel(List<Target> targets) {
    ToLongFunction<String> count =
        label -> targets.stream().map(one -> one.label(label)).distinct().count();
    long ids = count.applyAsLong(ID);
    long pods = count.applyAsLong(POD);
    return targets.stream().noneMatch(one -> one.label(POD).isEmpty())
            && 2 * pods > ids
            && Math.abs(pods - ids) <= Math.abs(count.applyAsLong(INSTANCE) - ids)
        ? POD
        : INSTANCE;
  }

  /** A name that several IDs had in turn stays as it is, because its series cannot be divided. */
  private void findRenamed() {
    SetMultimap<String, String> idsOfName = HashMultimap.create();
    targets.forEach(one -> idsOfName.put(literal(one.labels()), one.label(ID)));
    Set<String> ambiguous = new HashSet<>(Set.of(""));
    rivals.stream()
        .filter(pair -> !pair.differIn(List.of(ID)))
        .forEach(pair -> ambiguous.add(pair.one().label(ID)));
    Map<String, Target> latest = new HashMap<>();
    List<Target> latestFirst =
        targets.stream()
            .filter(one -> idsOfName.get(literal(one.labels())).size() == 1)
            .filter(one -> !ambiguous.contains(one.label(ID)))
            .sorted(
                Comparator.comparing((Target one) -> -one.span().getMax())
                    .thenComparing(one -> literal(one.labels())))
            .toList();
    for (Target one : latestFirst) {
      Target last = latest.computeIfAbsent(one.label(ID), first -> one);
      boolean hasStart = one.startsSec().stream().anyMatch(sec -> sec > 1);
      if (hasStart || one.span().getMax() <= last.span().getMin() + lagPoints) {
        renamed.put(literal(one.labels()), literal(last.labels()));
      }
    }
  }

  /** The labels, as {@code by} takes them. */
  String labels() {
    return String.join(", ", labels);
  }

  private String literal(Map<String, String> series) {
    String first = series.getOrDefault(labels.get(0), "(no " + labels.get(0) + ")");
    String second = labels.size() > 1 ? series.getOrDefault(labels.get(1), "") : "";
    return second.isEmpty() ? first : first + " (" + second + ")";
  }

  /** The member of a series that has the {@link #labels}, or the peer of one that names a peer. */
  String of(Map<String, String> series) {
    String peer = series.get(SignalQueries.PEER);
    if (peer != null) {
      return targets.stream()
          .filter(one -> one.label(ID).equals(peer))
          .max(Comparator.comparingInt(one -> one.span().getMax()))
          .map(one -> of(Maps.filterKeys(one.labels(), labels::contains)))
          .orElse("member " + peer);
    }
    return renamed.getOrDefault(literal(series), literal(series));
  }

  /** The selectors of this many clusters, if a label has as many values. */
  Optional<List<LabelSelector>> clusterSelectors(LabelSelector asked, long clusters) {
    for (String label :
        new TreeSet<>(targets.isEmpty() ? Set.of() : targets.get(0).labels().keySet())) {
      List<String> values =
          targets.stream().map(one -> one.label(label)).distinct().sorted().toList();
      boolean separates = rivals.stream().anyMatch(pair -> pair.differIn(List.of(label)));
      if (values.size() == clusters
          && separates
          && !label.equals(ID)
          && !label.contains("replica")) {
        return Optional.of(values.stream().map(value -> asked.and(label, "=", value)).toList());
      }
    }
    return Optional.empty();
  }
}
