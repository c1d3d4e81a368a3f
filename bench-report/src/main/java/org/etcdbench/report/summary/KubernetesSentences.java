package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.summary.Sentences.Role;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Texts;

/** Says which clusters of a result are sufficient for their Kubernetes load, and by what margin. */
final class KubernetesSentences {
  /**
   * One cluster under one load.
   *
   * @param side such as {@code with 5 members}
   */
  private record Load(KubernetesAnswer answer, String side) {
    Scenario test() {
      return answer.row().scenario();
    }

    int members() {
      return test().members();
    }

    Optional<Integer> nodes() {
      return test().apiServers().map(ApiServers::nodes);
    }

    boolean sufficient() {
      return answer.sufficient().orElse(false);
    }
  }

  private final List<Load> loads;

  private KubernetesSentences(List<Load> loads) {
    this.loads = loads;
  }

  /** Has no sentences unless the compared rows of a result include a Kubernetes load. */
  static Sentences of(Comparison comparison, Environment environment) {
    List<Comparison.Row> rows = ComparedRows.of(comparison).toList();
    List<Load> loads = new ArrayList<>();
    for (Comparison.Row row : rows) {
      KubernetesAnswer.of(row.result(), rows)
          .ifPresent(
              answer -> loads.add(new Load(answer, Title.side(comparison.key(), row.value()))));
    }
    return loads.isEmpty() ? new Sentences() : new KubernetesSentences(loads).all(environment);
  }

  private Sentences all(Environment environment) {
    List<Load> sufficient = loads.stream().filter(Load::sufficient).toList();
    // the margin matters for the clusters that a planner can choose
    List<Load> candidates = sufficient.isEmpty() ? loads : sufficient;
    Optional<MemberStatus> largest =
        candidates.stream()
            .flatMap(load -> load.answer().largest().stream())
            .max(Comparator.comparingLong(MemberStatus::dbSizeBytes));
    return new Sentences()
        .add(Role.ANSWER, verdicts())
        .add(Role.CONSEQUENCE, worstPhase(candidates))
        .add(
            Role.CONDITION,
            Texts.join(
                " ",
                resources(largest, candidates),
                largest.map(MemberStatus::dbSizeBytes).flatMap(RequiredQuota::sentence).orElse(""),
                KubernetesSetup.sentence(loads.stream().map(Load::test).toList(), environment)
                    .orElse(""),
                loads.get(0).answer().targets()));
  }

  /** Bad news comes first. */
  private List<String> verdicts() {
    List<Load> ordered = loads.stream().sorted(Comparator.comparing(Load::sufficient)).toList();
    return Groups.by(ordered, load -> List.of(load.answer().sufficient(), load.answer().miss()))
        .values()
        .stream()
        .flatMap(alike -> shareSentence(alike) ? Stream.of(alike) : alike.stream().map(List::of))
        .map(this::verdict)
        .toList();
  }

  /** Whether the loads differ only in the number of members, or only in that of nodes. */
  private boolean shareSentence(List<Load> alike) {
    return !needsSides()
        && (distinct(alike, Load::nodes).size() == 1 || distinct(alike, Load::members).size() == 1);
  }

  private String verdict(List<Load> alike) {
    Load first = alike.get(0);
    String subject = membersAre(alike);
    String what = " sufficient for " + nodes(alike) + (needsSides() ? " " + first.side() : "");
    if (first.answer().sufficient().isEmpty()) {
      return "This run does not show whether " + subject + what + ".";
    }
    int sizes = distinct(alike, Load::members).size();
    return first.sufficient()
        ? subject + (sizes == 1 ? "" : sizes == 2 ? " both" : " all") + what + "."
        : subject + " not" + what + ": " + first.answer().miss().orElseThrow() + ".";
  }

  /** Whether loads differ in something besides the numbers of members and nodes. */
  private boolean needsSides() {
    return distinct(loads, load -> List.of(load.members(), load.nodes())).size() < loads.size();
  }

  private static <T> List<T> distinct(List<Load> some, Function<Load, T> property) {
    return some.stream().map(property).distinct().toList();
  }

  private static String membersAre(List<Load> some) {
    String sizes = Words.list(distinct(some, load -> Integer.toString(load.members())));
    return sizes + (sizes.equals("1") ? " member is" : " members are");
  }

  private static String nodes(List<Load> some) {
    List<String> counts =
        some.stream().flatMap(load -> load.nodes().stream()).distinct().map(Units::number).toList();
    return counts.isEmpty()
        ? "this load"
        : Words.list(counts) + (counts.equals(List.of("1")) ? " node" : " nodes");
  }

  private Optional<String> worstPhase(List<Load> candidates) {
    return candidates.stream()
        .filter(load -> load.answer().worstPhase().isPresent())
        .max(
            Comparator.comparingDouble(
                load -> load.answer().worstPhase().orElseThrow().shareOfLimit()))
        .map(this::worstPhase);
  }

  private String worstPhase(Load load) {
    KubernetesAnswer.PhaseResult phase = load.answer().worstPhase().orElseThrow();
    return Texts.join(" ", "The worst phase is", phase.name(), which(load))
        + ", where "
        + phase.text()
        + " against a target of "
        + Units.time(phase.limitMs())
        + ".";
  }

  /** Tells a load from the others; empty if it is the only one. */
  private String which(Load load) {
    return Texts.join(
        " ",
        distinct(loads, Load::nodes).size() > 1 ? "for " + nodes(List.of(load)) : "",
        distinct(loads, Load::members).size() > 1
            ? "with " + Units.count(load.members(), "member")
            : "",
        needsSides() ? load.side() : "");
  }

  private static String resources(Optional<MemberStatus> largest, List<Load> candidates) {
    Optional<String> memory =
        candidates.stream()
            .flatMap(load -> load.answer().mostResidentBytes().stream())
            .max(Double::compare)
            .map(bytes -> "a member used up to " + Units.bytes(Math.round(bytes)) + " of memory");
    List<String> clauses =
        Stream.of(largest.map(KubernetesSentences::database), memory)
            .flatMap(Optional::stream)
            .toList();
    return clauses.isEmpty() ? "" : RowWords.sentence(String.join(", and ", clauses));
  }

  private static String database(MemberStatus member) {
    return "the database reached "
        + Units.bytes(member.dbSizeBytes())
        + (member.quotaBytes() == null
            ? " (quota unknown)"
            : " of a quota of " + Units.bytes(member.quotaBytes()));
  }
}
