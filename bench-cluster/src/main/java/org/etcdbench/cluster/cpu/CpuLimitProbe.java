package org.etcdbench.cluster.cpu;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/** Verifies a CPU limit on a test process, because some mechanisms silently ignore limits. */
final class CpuLimitProbe {
  private static final String NAME = "trial";
  private static final String READY = "ready";
  private static final long END_SECONDS = 5;

  private CpuLimitProbe() {}

  /**
   * Applies, checks and removes the limits.
   *
   * @param holds tests whether the process with a given ID is limited
   * @param mechanism the mechanism's name in messages
   * @throws IOException if the process does not start or is not limited
   */
  static void require(CpuLimits limits, LongPredicate holds, String mechanism)
      throws IOException, InterruptedException {
    List<String> waits = List.of("sh", "-c", "echo " + READY + "; read -r end");
    Process process =
        new ProcessBuilder(limits.within(NAME, 0, waits)).redirectErrorStream(true).start();
    try (BufferedReader output = process.inputReader()) {
      String first = output.readLine();
      if (!READY.equals(first)) {
        throw new IOException(mechanism + " does not work: " + first);
      }
      limits.hold(NAME);
      if (!holds.test(process.pid())) {
        throw new IOException(mechanism + " reported success but did not set a limit");
      }
    } finally {
      process.getOutputStream().close();
      if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
      limits.release(NAME);
    }
  }
}
