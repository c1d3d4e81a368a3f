package org.etcdbench.cluster.cpu;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.util.GeneratorCpus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this process off its members' cores, and off those that other jobs claim at any time. */
final class GeneratorAffinity implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(GeneratorAffinity.class);

  /** taskset fails if a thread exits while it iterates over the threads. */
  private static final int MAX_TRIES = 3;

  /** Less than another job needs to start its members. */
  private static final Duration CHECK_PERIOD = Duration.ofMillis(500);

  private final CoreAssignment cores;
  private final List<Integer> before;
  private final ScheduledExecutorService checks =
      Executors.newSingleThreadScheduledExecutor(
          new ThreadFactoryBuilder().setNameFormat("core-claims").setDaemon(true).build());
  private List<Integer> current = List.of();
  private boolean closed;

  private GeneratorAffinity(CoreAssignment cores, List<Integer> before) {
    this.cores = cores;
    this.before = before;
  }

  /**
   * Pins this process.
   *
   * @throws IOException if it is pinned already, or pinning fails
   */
  static GeneratorAffinity narrow(CpuList cpus, CoreAssignment cores)
      throws IOException, InterruptedException {
    List<Integer> before = cpus.allowed("self");
    if (!GeneratorCpus.pin(cores.generatorCores())) {
      throw new IOException("another benchmark in this process has dedicated CPUs");
    }
    GeneratorAffinity affinity = new GeneratorAffinity(cores, before);
    try {
      affinity.update();
    } catch (IOException | InterruptedException | RuntimeException e) {
      affinity.close();
      throw e;
    }
    long periodMs = CHECK_PERIOD.toMillis();
    var unused =
        affinity.checks.scheduleWithFixedDelay(
            affinity::check, periodMs, periodMs, TimeUnit.MILLISECONDS);
    return affinity;
  }

  private void check() {
    try {
      update();
    } catch (IOException e) {
      log.warn("the generator may use the cores of another job: {}", e.getMessage());
      checks.shutdown();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void update() throws IOException, InterruptedException {
    List<Integer> wanted = closed ? current : cores.generator();
    if (!wanted.equals(current)) {
      pin(wanted);
      current = wanted;
    }
  }

  private static void pin(List<Integer> cpus) throws IOException {
    String self = Long.toString(ProcessHandle.current().pid());
    for (int tries = 1; ; tries++) {
      try {
        Commands.run(List.of("taskset", "-a", "-p", "-c", CpuList.format(cpus), self));
        return;
      } catch (IOException e) {
        if (tries == MAX_TRIES) {
          throw new IOException("cannot change the generator's CPU affinity: " + e.getMessage(), e);
        }
      }
    }
  }

  /** Restores the affinity that this process had. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    checks.shutdown();
    try {
      pin(before);
      GeneratorCpus.unpin();
    } catch (IOException e) {
      log.warn("the generator remains pinned: {}", e.getMessage());
    }
  }
}
