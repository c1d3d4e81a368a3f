package org.etcdbench.report.disturb;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.LeaseAudit;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.derived.RequestKind;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.summary.DisturbedEvent;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Results;

/**
 * The summary of a disturb result.
 *
 * @param title names the cluster and its load
 * @param sentences the most important first; at least one
 * @param steps the steps of all runs, in chronological order
 */
public record DisturbAnswer(
    String title, Standing standing, List<String> sentences, List<DisturbStep> steps) {
  private static final Set<Finding.Code> LIMITS =
      EnumSet.of(
          Finding.Code.MEMBER_UNOBSERVED, Finding.Code.LEARNER_LEFT_OUT, Finding.Code.LOAD_PAUSED);

  private static final Set<Finding.Code> WARNINGS =
      EnumSet.of(
          Finding.Code.COMPACTION_BUG,
          Finding.Code.DB_SIZE_DIFFERS,
          Finding.Code.CODE_THREW,
          Finding.Code.CODE_DID_NOT_WAIT);

  public DisturbAnswer {
    Objects.requireNonNull(title, "title is null");
    Objects.requireNonNull(standing, "standing is null");
    sentences = List.copyOf(sentences);
    steps = List.copyOf(steps);
  }

  /** The overall status of a disturb result. */
  public enum Standing {
    /** All events ran, and no acknowledged write was lost. */
    RESULT,
    /** An event failed, the audit did not run, or the run stopped early. */
    PARTIAL,
    /** Acknowledged writes are missing, or a lease expired although it was renewed in time. */
    LOST,
    /** The generator was too slow, or etcd violated a guarantee other than durability. */
    INVALID,
    /** No write was lost, but the run was too noisy to tell whether the events had an effect. */
    NOISY
  }

  /** The events, each with its step in every run. */
  public List<DisturbedEvent> events() {
    return DisturbedEvent.of(steps);
  }

  /** The number of runs that reached an event; at least 1. */
  public int runs() {
    return runs(steps);
  }

  private static int runs(List<DisturbStep> steps) {
    return steps.stream().mapToInt(DisturbStep::runNumber).max().orElse(1);
  }

  /** Summarizes a result, which must be a disturbance. */
  public static DisturbAnswer of(BenchResult result) {
    DisturbResult disturbed = labelled(result.disturbed().orElseThrow());
    return new DisturbAnswer(
        title(result, observed(result) ? " observed" : " disturbed"),
        standing(result, disturbed),
        Stream.concat(sentences(result, disturbed).stream(), targets(result)).toList(),
        disturbed.steps());
  }

  /** Says which writes were lost, or else which leases; empty if neither was. */
  static Optional<String> loss(BenchResult result) {
    DisturbResult disturbed = result.disturbed().orElseThrow();
    if (disturbed.lostWrites()) {
      return disturbed.audited().map(AuditSentence::of);
    }
    return Optional.ofNullable(disturbed.leases())
        .filter(audit -> !audit.clean())
        .map(audit -> LeaseSentences.lost(audit, runs(disturbed.steps())));
  }

  /** Prefixes each step with its database, if the events ran on several databases. */
  private static DisturbResult labelled(DisturbResult disturbed) {
    List<DisturbStep> steps = new ArrayList<>();
    for (DisturbStep step : disturbed.steps()) {
      String label = databaseOf(step, disturbed.steps()).map(own -> own + ": ").orElse("");
      steps.add(step.withLabel(label));
    }
    return new DisturbResult(steps, disturbed.audit(), disturbed.storage(), disturbed.leases());
  }

  /** The label of a step's database; empty if all steps have the same. */
  private static Optional<String> databaseOf(DisturbStep step, List<DisturbStep> all) {
    List<Database> databases =
        all.stream().flatMap(one -> Stream.ofNullable(one.database())).distinct().toList();
    return Optional.ofNullable(step.database())
        .filter(own -> all.stream().anyMatch(other -> !own.equals(other.database())))
        .map(own -> own.labelAmong(databases));
  }

  /** One sentence for each of the user's targets. */
  static Stream<String> targets(BenchResult result) {
    // a storage result checks its targets by phase instead of over the whole run
    return result.storageRuns().isPresent()
        ? Stream.empty()
        : Summary.of(result).objectives().stream().flatMap(objective -> targets(objective));
  }

  private static Stream<String> targets(Objective objective) {
    return objective.outcomes().stream()
        .map(
            outcome -> {
              String word =
                  switch (outcome.verdict()) {
                    case MET -> " was met";
                    case MISSED -> " was missed";
                    case UNKNOWN -> " could not be evaluated";
                  };
              String worst =
                  Double.isInfinite(outcome.worst())
                      ? "unbounded (" + RowWords.uncapitalized(outcome.test()) + ")"
                      : amount(objective.slo(), outcome.worst());
              return "Target "
                  + objective.slo().text()
                  + word
                  + (objective.outcomes().size() > 1 ? " with " + outcome.value() : "")
                  + (Double.isNaN(outcome.worst()) ? "" : " over the whole run: " + worst)
                  + ".";
            });
  }

  /** Formats a value in the unit of the target. */
  static String amount(Slo slo, double value) {
    return switch (slo.figure()) {
      case QPS -> Units.number(value) + "/s";
      case ERRORS -> Units.percent(value, 2);
      default -> Units.time(value);
    };
  }

  /**
   * Names the cluster and its load.
   *
   * @param treated the text between the two, such as {@code " disturbed"}
   */
  static String title(BenchResult result, String treated) {
    Map<RequestKind, Double> perSec = new LinkedHashMap<>();
    for (ScenarioResult row : result.scenarios()) {
      // loads on other databases run at other times
      if (row.scenario().stored().equals(result.scenarios().get(0).scenario().stored())
          && row.scenario().load() instanceof OpenLoad load
          && load.rate() instanceof Rate.Constant rate) {
        perSec.merge(RequestKind.of(row.scenario()), rate.perSec(), Double::sum);
      }
    }
    String loads =
        perSec.entrySet().stream()
            .map(load -> Units.number(load.getValue()) + " " + load.getKey().perSecond())
            .collect(Collectors.joining(" and "));
    int members = members(result);
    String version = result.environment().etcdVersion();
    return "etcd"
        + (version.isEmpty() ? "" : " " + version)
        + ": "
        + (members == 0 ? "members" : Units.count(members, "member"))
        + treated
        + (loads.isEmpty() ? "" : " under " + loads);
  }

  /** Only an existing cluster has a key prefix, and events are never applied to one. */
  private static boolean observed(BenchResult result) {
    return Results.runs(result).anyMatch(run -> !run.keyPrefix().isEmpty());
  }

  private static DisturbEffects effects(BenchResult result, DisturbResult disturbed) {
    return new DisturbEffects(
        DisturbedEvent.of(disturbed.steps()),
        observed(result),
        Results.verdictHas(result, Finding.Code.LOAD_PAUSED));
  }

  private static Standing standing(BenchResult result, DisturbResult disturbed) {
    if (result.lostData()) {
      return Standing.LOST;
    }
    boolean all = disturbed.steps().stream().allMatch(step -> step.failed().isEmpty());
    if (result.status() != Status.COMPLETE || !all || lacksAudit(result, disturbed)) {
      return Standing.PARTIAL;
    }
    if (!result.valid()) {
      return Standing.INVALID;
    }
    return effects(result, disturbed).tooNoisy() ? Standing.NOISY : Standing.RESULT;
  }

  private static boolean lacksAudit(BenchResult result, DisturbResult disturbed) {
    return disturbed.audited().isEmpty()
        && result.scenarios().stream().anyMatch(row -> row.scenario().writes());
  }

  /** One finding for each code that invalidates a row, or limits what was observed. */
  static Collection<String> findings(BenchResult result) {
    Map<Object, String> sentences = new LinkedHashMap<>();
    result.scenarios().stream()
        .flatMap(row -> row.verdict().findings().stream())
        .filter(finding -> finding.invalidates() || LIMITS.contains(finding.code()))
        .forEach(
            finding ->
                sentences.putIfAbsent(
                    finding.invalidates() ? finding.code() : finding,
                    (finding.invalidates() ? finding.code() + ": " : "")
                        + finding.message()
                        + "."));
    return sentences.values();
  }

  /** The notes that change what the figures mean, a sentence for each code. */
  static List<String> warnings(BenchResult result) {
    Map<Finding.Code, String> sentences = new LinkedHashMap<>();
    result.scenarios().stream()
        .flatMap(row -> row.verdict().findings().stream())
        .filter(finding -> WARNINGS.contains(finding.code()))
        .forEach(
            finding -> sentences.putIfAbsent(finding.code(), RowWords.sentence(finding.message())));
    return List.copyOf(sentences.values());
  }

  /**
   * A loss comes first, then what limits the result, and then the answer to the script's question.
   */
  private static List<String> sentences(BenchResult result, DisturbResult disturbed) {
    List<String> audits = audits(result, disturbed);
    DisturbEffects effects = effects(result, disturbed);
    List<String> sentences = new ArrayList<>(result.lostData() ? audits : List.of());
    interruption(result, disturbed).ifPresent(sentences::add);
    disturbed.steps().stream()
        .flatMap(step -> step.failed().stream().map(why -> step.event() + " failed: " + why))
        .distinct()
        .forEach(sentences::add);
    sentences.addAll(result.valid() ? List.of() : findings(result));
    sentences.addAll(growths(result));
    sentences.addAll(watches(disturbed));
    sentences.addAll(effects.outages());
    effects.pauses().ifPresent(sentences::add);
    sentences.addAll(effects.noise());
    sentences.addAll(result.lostData() ? List.of() : audits);
    sentences.addAll(result.valid() ? findings(result) : List.of());
    sentences.addAll(effects.others());
    sentences.addAll(warnings(result));
    if (Results.verdictHas(result, Finding.Code.LEFT_BEHIND)) {
      sentences.add(
          "A member was down at the end, so benchmark keys may remain. When it is back, run preflight with --remove-leftovers.");
    }
    if (sentences.isEmpty()) {
      sentences.add(
          result.status() == Status.COMPLETE
              ? "No change was observed."
              : "The run stopped before the first event.");
    }
    return sentences;
  }

  /** The audits of writes and leases, a failed one first. */
  private static List<String> audits(BenchResult result, DisturbResult disturbed) {
    List<String> sentences = new ArrayList<>();
    disturbed.audited().map(AuditSentence::of).ifPresent(sentences::add);
    if (lacksAudit(result, disturbed)) {
      sentences.add("The audit did not run, so it is unknown whether writes were lost.");
    }
    LeaseAudit leases = disturbed.leases();
    if (leases != null) {
      boolean first = disturbed.lostLeases() && !disturbed.lostWrites();
      sentences.addAll(
          first ? 0 : sentences.size(),
          LeaseSentences.of(leases, disturbed.steps(), runs(disturbed.steps())));
    }
    return sentences;
  }

  /** Says how far an interrupted script got. Ctrl-C is an ordinary way to end an observation. */
  private static Optional<String> interruption(BenchResult result, DisturbResult disturbed) {
    if (result.status() != Status.INTERRUPTED || observed(result)) {
      return Optional.empty();
    }
    if (disturbed.steps().isEmpty()) {
      return Optional.of("The run stopped before the first event.");
    }
    DisturbStep last = disturbed.steps().get(disturbed.steps().size() - 1);
    return Optional.of(
        "The run was interrupted. Its last event began at "
            + Units.minutesAndSeconds(last.atSeconds())
            + ": "
            + last.what()
            + ".");
  }

  /** One sentence for each database. */
  private static List<String> growths(BenchResult result) {
    return Groups.by(
            result.disturbed().orElseThrow().steps(), step -> Optional.ofNullable(step.database()))
        .values()
        .stream()
        .flatMap(steps -> GrowthSentence.of(members(result), steps).stream())
        .toList();
  }

  private static int members(BenchResult result) {
    return result.scenarios().stream().mapToInt(row -> row.scenario().members()).max().orElse(0);
  }

  private static List<String> watches(DisturbResult disturbed) {
    List<String> sentences = new ArrayList<>();
    for (DisturbedEvent event : DisturbedEvent.of(disturbed.steps())) {
      String label = databaseOf(event.first(), disturbed.steps()).map(own -> own + ": ").orElse("");
      WatchCosts.of(event.runs())
          .ifPresent(costs -> costs.sentences().forEach(one -> sentences.add(label + one)));
    }
    return sentences;
  }

  /** The sentences on noise. */
  static List<String> noise(BenchResult result) {
    return effects(result, result.disturbed().orElseThrow()).noise();
  }
}
