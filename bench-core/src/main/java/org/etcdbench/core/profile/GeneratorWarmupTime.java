package org.etcdbench.core.profile;

import java.time.Duration;

/**
 * The length of the load generator's warm-up.
 *
 * @param longest the exact length, or the maximum if {@code untilSteady} is set
 * @param untilSteady whether to stop once compilation has subsided
 */
record GeneratorWarmupTime(Duration longest, boolean untilSteady) {
  static final GeneratorWarmupTime DEFAULT =
      new GeneratorWarmupTime(Defaults.GENERATOR_WARMUP, false);

  private static final String STEADY = "steady";

  /** If JIT compilation has not finished by this time, waiting longer will not help. */
  private static final Duration LIMIT = Duration.ofSeconds(20);

  static GeneratorWarmupTime parse(String name, String text) {
    return text.equalsIgnoreCase(STEADY)
        ? new GeneratorWarmupTime(LIMIT, true)
        : new GeneratorWarmupTime(Bounds.GENERATOR_WARMUP.parse(name, text), false);
  }
}
