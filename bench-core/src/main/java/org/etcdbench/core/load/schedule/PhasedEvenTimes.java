package org.etcdbench.core.load.schedule;

/** Constant arrivals through phases: index n is due when Λ reaches n. */
final class PhasedEvenTimes extends EvenTimes {
  private final PhasePace pace;

  PhasedEvenTimes(PhasePace pace) {
    this.pace = pace;
  }

  @Override
  long ns(long index) {
    return pace.ns(index);
  }

  @Override
  long size() {
    return pace.requestCount();
  }
}
