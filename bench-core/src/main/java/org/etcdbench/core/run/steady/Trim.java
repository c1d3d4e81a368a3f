package org.etcdbench.core.run.steady;

/** Where the initial transient of a recording ends. */
sealed interface Trim {

  /**
   * A transient that can be trimmed.
   *
   * @param seconds the length of the transient; 0 if there is none
   */
  record Cut(int seconds) implements Trim {}

  /** The transient extends past the midpoint, leaving too little evidence of a steady state. */
  record NoSteadyState() implements Trim {}
}
