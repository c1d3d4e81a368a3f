package org.etcdbench.core.load.schedule;

import static org.etcdbench.core.util.Units.NS_PER_S;

/** A constant rate with no end. */
final class EndlessPace implements Pace {

  private final double perSec;

  EndlessPace(double perSec) {
    this.perSec = perSec;
  }

  @Override
  public long ns(double requests) {
    return Math.round(requests * NS_PER_S / perSec);
  }

  @Override
  public double total() {
    return Double.POSITIVE_INFINITY;
  }
}
