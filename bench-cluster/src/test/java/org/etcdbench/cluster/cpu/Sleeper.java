package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.util.List;
import org.etcdbench.testing.ChildOutput;

/** A process that stands in for a member. */
final class Sleeper {
  private Sleeper() {}

  /** Returns once the commands that apply the limits have run. */
  static Process start(CpuLimits limits, String cluster, int slot) throws IOException {
    List<String> sleeps = List.of("sh", "-c", "echo; exec sleep 120");
    Process process = ChildOutput.start(new ProcessBuilder(limits.within(cluster, slot, sleeps)));
    if (process.getInputStream().read() < 0) {
      throw new IOException("the process did not start");
    }
    return process;
  }
}
