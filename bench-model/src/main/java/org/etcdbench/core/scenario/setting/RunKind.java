package org.etcdbench.core.scenario.setting;

/** The kinds of run that do not apply every setting. One run can be of several kinds. */
public enum RunKind {
  /** A search for the highest rate. */
  CAPACITY,
  /** A load during a script of events, as in {@code disturb} and in storage sizing. */
  EVENTS,
  /** A load during changes that the operator makes. */
  OBSERVATION,
  /** Several builds or settings that take turns. */
  COMPARISON,
  /** Runs that are added for as long as they fit a time limit. */
  TIME_LIMIT,
  /** Runs that are added until the answer is precise enough. */
  PRECISION,
  /** No throughput test is compared between cluster sizes. */
  NO_SIZE_COMPARISON,
  /** The members are started for the run. */
  MANAGED_MEMBERS,
  /** The managed members run on the user's hosts. */
  HOSTS,
  /** The members were already running. */
  EXISTING_CLUSTER,
  /** A test calls a library user's code. */
  CUSTOM_CODE
}
