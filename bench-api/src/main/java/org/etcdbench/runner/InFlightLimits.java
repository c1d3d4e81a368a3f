package org.etcdbench.runner;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.scenario.setting.StatedValue;

/**
 * The values of {@code max-in-flight} that a profile states. A plan cannot tell them from its
 * defaults, which a capacity search replaces.
 *
 * @param general the value of an override or of the top level
 * @param ofScenarios the values of single scenarios
 */
record InFlightLimits(Optional<Integer> general, List<Integer> ofScenarios) {
  /** The profile must be valid. */
  static InFlightLimits of(RunProfile profile) {
    Map<Boolean, List<Integer>> limits =
        profile.statedValues().stream()
            .filter(value -> value.setting().equals(Settings.MAX_IN_FLIGHT))
            .collect(
                Collectors.partitioningBy(
                    value -> value.origin() == StatedValue.Origin.SCENARIO,
                    Collectors.mapping(
                        value -> Settings.MAX_IN_FLIGHT.parse(value.text()), Collectors.toList())));
    return new InFlightLimits(
        limits.getOrDefault(false, List.of()).stream().findFirst(),
        limits.getOrDefault(true, List.of()));
  }

  /** The limit that is stated for one of the profile's tests. */
  Optional<Integer> of(Scenario test) {
    return test.load() instanceof OpenLoad open
        ? Optional.of(open.maxInFlight())
            .filter(own -> general.isPresent() || ofScenarios.contains(own))
        : general;
  }
}
