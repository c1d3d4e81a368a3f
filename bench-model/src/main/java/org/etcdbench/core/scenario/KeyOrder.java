package org.etcdbench.core.scenario;

import java.util.Locale;

/** The pattern in which requests access the key space. */
public enum KeyOrder {
  /** Request i takes key i modulo the key space. */
  SEQUENTIAL,
  /** Request i takes a uniformly distributed key, a function of the seed and i. */
  UNIFORM,
  /**
   * A Zipfian distribution as in YCSB: the k-th most popular key has weight 1 ÷ k^0.99. Popular
   * keys are scattered over the key space.
   */
  ZIPFIAN,
  /** A Zipfian distribution that favors the keys a sequential writer wrote most recently. */
  LATEST,
  /** Random access, with 80% of requests going to 20% of the keys. */
  HOT;

  /** The name used in profiles and files. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
