package org.etcdbench.cluster.local;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wraps a member's command, typically to control whether it outlives this process. */
interface ProcessLifetime {

  List<String> wrap(List<String> command);

  /** Whether the wrapper works on this machine. */
  default boolean works() throws InterruptedException {
    Logger log = LoggerFactory.getLogger(ProcessLifetime.class);
    try {
      Process probe = new ProcessBuilder(wrap(List.of("true"))).redirectErrorStream(true).start();
      boolean ended = probe.waitFor(5, TimeUnit.SECONDS);
      probe.destroyForcibly();
      return ended && probe.exitValue() == 0;
    } catch (IOException e) {
      log.debug("{} is not available", this, e);
      return false;
    }
  }
}
