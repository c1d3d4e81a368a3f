package org.etcdbench.cluster.ssh;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.etcdbench.cluster.ClusterException;

/** Runs a task on several hosts concurrently. */
final class Parallel {
  private Parallel() {}

  /** A task that returns a result for one input. */
  interface Task<I, O> {
    O apply(I input) throws ClusterException, InterruptedException;
  }

  /** A task without a result. */
  interface Action<I> {
    void apply(I input) throws ClusterException, InterruptedException;
  }

  /**
   * Waits for all tasks, even if some fail.
   *
   * @param failures receives each failure, in input order
   * @return the successful results, in input order
   */
  static <I, O> List<O> collect(
      List<I> inputs, Task<I, O> task, Consumer<ClusterException> failures)
      throws InterruptedException {
    ExecutorService threads =
        Executors.newCachedThreadPool(
            work -> {
              Thread thread = new Thread(work, "ssh-task");
              thread.setDaemon(true);
              return thread;
            });
    try {
      List<Future<O>> futures =
          inputs.stream().map(input -> threads.submit(() -> task.apply(input))).toList();
      List<O> results = new ArrayList<>();
      for (Future<O> future : futures) {
        try {
          results.add(future.get());
        } catch (ExecutionException e) {
          if (!(e.getCause() instanceof ClusterException failure)) {
            throw new IllegalStateException(e.getCause());
          }
          failures.accept(failure);
        }
      }
      return results;
    } finally {
      threads.shutdownNow();
    }
  }

  /** Waits for all actions, and then throws one exception that names every failure. */
  static <I> void each(List<I> inputs, Action<I> action)
      throws ClusterException, InterruptedException {
    List<String> failures = new ArrayList<>();
    collect(
        inputs,
        input -> {
          action.apply(input);
          return input;
        },
        failure -> failures.add(String.valueOf(failure.getMessage())));
    if (!failures.isEmpty()) {
      throw new ClusterException(String.join("\n", failures));
    }
  }
}
