package org.etcdbench.core.run.internal.order;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.internal.listener.DeferredListener;
import org.etcdbench.core.run.internal.scenario.Lockstep;
import org.etcdbench.core.run.internal.scenario.MeasuredRun;

/**
 * Measures the runs of a turn at the same time, so that noise on the machine affects all of them
 * equally (Bulej et al., "Duet benchmarking", ICPE 2020). The first run uses the calling thread.
 */
public final class SimultaneousRuns {

  private final List<RunTask> tasks;
  private final RunListener listener;
  private final List<DeferredListener> deferred;

  public SimultaneousRuns(List<RunTask> tasks, RunListener listener) {
    this.tasks = List.copyOf(tasks);
    this.listener = listener;
    this.deferred = tasks.stream().map(task -> new DeferredListener(listener)).toList();
  }

  /**
   * Returns when all runs have ended. Interrupting the calling thread interrupts all of them.
   *
   * @param firstPosition of the first run among all runs, from 1
   * @param total number of all runs
   */
  public void measure(int firstPosition, int total) {
    Lockstep lockstep = tasks.size() == 1 ? Lockstep.alone() : new Lockstep(tasks.size());
    List<Thread> threads = new ArrayList<>();
    for (int i = 1; i < tasks.size(); i++) {
      int index = i;
      Thread thread =
          new Thread(
              () ->
                  tasks
                      .get(index)
                      .measure(firstPosition + index, total, deferred.get(index), lockstep),
              "simultaneous-run-" + index);
      thread.setDaemon(true);
      thread.start();
      threads.add(thread);
    }
    tasks.get(0).measure(firstPosition, total, listener, lockstep);
    if (tasks.get(0).endedEarly()) {
      threads.forEach(Thread::interrupt);
    }
    join(threads);
    List<MeasuredRun> runs = tasks.stream().flatMap(one -> one.measured().stream()).toList();
    if (runs.size() > 1 && runs.size() == tasks.size()) {
      SharedMachine machine = new SharedMachine(runs);
      tasks.forEach(one -> one.measured().map(machine::apportioned).ifPresent(one::correct));
    }
  }

  /** A thread that was left running would also leave its members running. */
  private static void join(List<Thread> threads) {
    boolean interrupted = false;
    for (Thread thread : threads) {
      while (thread.isAlive()) {
        try {
          thread.join();
        } catch (InterruptedException e) {
          interrupted = true;
          threads.forEach(Thread::interrupt);
        }
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Delivers a run's deferred events to the listener. */
  public void report(RunTask task) {
    deferred.get(tasks.indexOf(task)).replay();
  }
}
