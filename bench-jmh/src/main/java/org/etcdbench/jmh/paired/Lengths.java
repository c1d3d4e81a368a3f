package org.etcdbench.jmh.paired;

import java.time.Duration;

/** The warm-up and measurement durations for one cell. */
record Lengths(Duration warmup, Duration measured) {
  Duration both() {
    return warmup.plus(measured);
  }
}
