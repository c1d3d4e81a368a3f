package org.etcdbench.core.capacity;

import java.time.Duration;

/** The precision and time budget of a capacity search. */
public enum Effort {
  /** Three minutes, aiming for an interval of ±10%. */
  QUICK(Duration.ofMinutes(3), 1.10, Duration.ofSeconds(20), 1, Duration.ofSeconds(40)),
  /** 15 minutes, aiming for ±5%. Two 5-minute trials catch what happens every few minutes. */
  STANDARD(Duration.ofMinutes(15), 1.05, Duration.ofSeconds(60), 2, Duration.ofMinutes(5)),
  /** Five independent {@link #STANDARD} searches. */
  THOROUGH(Duration.ofMinutes(15), 1.05, Duration.ofSeconds(60), 2, Duration.ofMinutes(5));

  private static final int REPETITIONS = 5;

  private final Duration budget;
  private final double width;
  private final Duration longestTrial;
  private final int confirmations;
  private final Duration confirmation;

  Effort(
      Duration budget,
      double width,
      Duration longestTrial,
      int confirmations,
      Duration confirmation) {
    this.budget = budget;
    this.width = width;
    this.longestTrial = longestTrial;
    this.confirmations = confirmations;
    this.confirmation = confirmation;
  }

  /** Returns the number of independent searches. */
  public int repetitions() {
    return this == THOROUGH ? REPETITIONS : 1;
  }

  /** Returns the time limit of one search, measured from its first trial. */
  public Duration budget() {
    return budget;
  }

  /** The precision to aim for, as a factor on either side of the estimate: 1.05 for ±5%. */
  public double width() {
    return width;
  }

  /** The lowest rate of a search must give enough requests for its targets within this time. */
  public Duration longestTrial() {
    return longestTrial;
  }

  /** Returns the number of confirmation trials. */
  public int confirmations() {
    return confirmations;
  }

  /** Returns the duration of each confirmation trial. */
  public Duration confirmation() {
    return confirmation;
  }
}
