package org.etcdbench.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.run.guard.ScenarioWrites;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.metric.Metrics;

/** Says before the load which targets of a plan can end as unknown, and how to avoid that. */
public record UncheckedTargets(Plan plan) {

  /** Warns of targets that no test measures, at all or for one of the compared sizes. */
  public List<String> withoutTests() {
    List<String> warnings = new ArrayList<>();
    for (Slo target : targets()) {
      List<Integer> measured = tests(target).stream().map(Scenario::members).toList();
      List<String> lacking =
          plan.sizes().stream()
              .filter(size -> !measured.contains(size))
              .map(size -> Units.count(size, "member"))
              .toList();
      if (!lacking.isEmpty()) {
        warnings.add(
            "The target "
                + target.text()
                + " cannot be checked"
                + (measured.isEmpty() ? "" : " with " + Words.list(lacking))
                + ", because no such test is planned. Add one, or change the target.");
      }
    }
    return warnings;
  }

  /** Warns of percentiles that need more requests than a fixed number of runs sends. */
  public List<String> withFewRequests() {
    List<String> warnings = new ArrayList<>();
    for (Slo target : targets().stream().filter(UncheckedTargets::isLatency).toList()) {
      long needed = Metrics.byName(target.figure().metric()).leastOk();
      plan.scenarios().stream()
          .filter(target::appliesTo)
          .flatMapToDouble(test -> ScenarioWrites.measuredRequests(test).stream())
          .map(requests -> requests * plan.repetitions())
          .filter(requests -> requests < needed)
          .min()
          .ifPresent(
              requests ->
                  warnings.add(
                      "The target "
                          + target.text()
                          + " needs "
                          + Units.grouped((double) needed, 0)
                          + " requests of each test, and one sends only "
                          + Units.grouped(requests, 0)
                          + ", so a single slow request makes it unknown. To check it, use --runs "
                          + (long) Math.ceil(needed * plan.repetitions() / requests)
                          + " or a longer measurement."));
    }
    return warnings;
  }

  /** Warns of targets whose tests get the default quota on members with these CPUs. */
  public Optional<String> underQuota(MemberCpus cpus) {
    return ofSpeed(test -> cpus.throughputTestsOnly() && cpus.appliesTo(test))
        .map(
            targets ->
                "Throughput tests get a CPU quota that slows them down, so a miss of "
                    + targets
                    + " would only make the target unknown. To check it, use -p member-cpus=shared.");
  }

  /**
   * The refusal for a plan that is loaded at the same time as another build; empty if it may be.
   */
  public Optional<String> sideBySide() {
    return ofSpeed(Scenario::saturates)
        .map(
            targets ->
                "cannot check "
                    + targets
                    + ", because both builds are loaded at the same time and compete for CPUs; remove the target, or let them take turns with -p pairing=alternating");
  }

  /** Lists the targets for latency or throughput that apply to such a test. */
  private Optional<String> ofSpeed(Predicate<Scenario> slowed) {
    List<String> names =
        targets().stream()
            .filter(target -> target.figure() != Slo.Figure.ERRORS)
            .filter(target -> tests(target).stream().anyMatch(slowed))
            .map(Slo::text)
            .toList();
    return names.isEmpty() ? Optional.empty() : Optional.of(Words.list(names));
  }

  private List<Slo> targets() {
    return plan.source().objectives();
  }

  private List<Scenario> tests(Slo target) {
    return plan.scenarios().stream().filter(target::concerns).toList();
  }

  private static boolean isLatency(Slo target) {
    return target.figure() != Slo.Figure.QPS && target.figure() != Slo.Figure.ERRORS;
  }
}
