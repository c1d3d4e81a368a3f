package org.etcdbench.api;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.capacity.Effort;
import org.etcdbench.runner.Experiment;

/** The settings for {@link Bench#capacity}. Immutable: each method returns a new search. */
public final class CapacitySearch {

  private final List<String> targets;
  private final Experiment.Capacity experiment;

  private CapacitySearch(List<String> targets, Experiment.Capacity experiment) {
    this.targets = targets;
    this.experiment = experiment;
  }

  /**
   * Creates a search for the highest rate that meets all targets. It takes about 15 minutes per
   * test.
   *
   * @param target such as {@code put.p99<20ms} or {@code errors<0.1%}
   */
  public static CapacitySearch meeting(String target, String... more) {
    return new CapacitySearch(
        Stream.concat(Stream.of(target), Stream.of(more)).toList(),
        new Experiment.Capacity(Effort.STANDARD, null, null));
  }

  /**
   * Sets the maximum rate, in requests per second. Default: 200,000. An existing cluster requires
   * this or {@link #atLeast}.
   */
  public CapacitySearch upTo(double perSec) {
    return new CapacitySearch(
        targets, new Experiment.Capacity(experiment.effort(), experiment.atLeastPerSec(), perSec));
  }

  /**
   * Checks only whether this rate meets the targets. By default, the search finds the highest such
   * rate.
   */
  public CapacitySearch atLeast(double perSec) {
    return new CapacitySearch(
        targets, new Experiment.Capacity(experiment.effort(), perSec, experiment.maxPerSec()));
  }

  /**
   * Shortens the search to about 3 minutes per test, from the default of 15. The interval is then
   * wider. The time counts from the first trial, so the start and the warm-up come on top.
   */
  public CapacitySearch quick() {
    return new CapacitySearch(
        targets,
        new Experiment.Capacity(Effort.QUICK, experiment.atLeastPerSec(), experiment.maxPerSec()));
  }

  List<String> targets() {
    return targets;
  }

  Experiment experiment() {
    return experiment;
  }
}
