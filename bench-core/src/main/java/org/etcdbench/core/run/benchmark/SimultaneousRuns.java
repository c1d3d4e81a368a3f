package org.etcdbench.core.run.benchmark;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.run.DeferredListener;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.scenario.Lockstep;
import org.etcdbench.core.run.scenario.MeasuredRun;

/**
 * Measures the runs of a turn at the same time, so that noise on the machine affects all of them
 * equally (Bulej et al., "Duet benchmarking", ICPE 2020). The first run uses the calling thread.
 */
final class SimultaneousRuns {

  /**
   * A run and where it reports.
   *
   * @param position of the run among all runs of its benchmark, from 1
   * @param total number of all runs of its benchmark
   */
  record Slot(RunTask task, RunListener listener, int position, int total) {}

  private final List<Slot> slots;
  private final List<RunTask> tasks;
  private final List<DeferredListener> deferred;

  SimultaneousRuns(List<Slot> slots) {
    this.slots = List.copyOf(slots);
    this.tasks = slots.stream().map(Slot::task).toList();
    this.deferred = slots.stream().map(slot -> new DeferredListener(slot.listener())).toList();
  }

  /**
   * Returns when all runs have ended. Interrupting the calling thread interrupts all of them.
   *
   * @param isolated whether the runs are not supposed to slow each other
   */
  void measure(boolean isolated) {
    Lockstep lockstep = tasks.size() == 1 ? Lockstep.alone() : new Lockstep(tasks.size());
    Slot first = slots.get(0);
    if (tasks.size() > 1) {
      first.listener().simultaneousRuns(tasks.stream().map(one -> one.entry().scenario()).toList());
    }
    List<Thread> threads = new ArrayList<>();
    for (int i = 1; i < slots.size(); i++) {
      Slot slot = slots.get(i);
      RunListener later = deferred.get(i);
      Thread thread =
          new Thread(
              () -> slot.task().measure(slot.position(), slot.total(), later, lockstep),
              "simultaneous-run-" + i);
      thread.setDaemon(true);
      thread.start();
      threads.add(thread);
    }
    first.task().measure(first.position(), first.total(), first.listener(), lockstep);
    if (tasks.get(0).endedEarly()) {
      threads.forEach(Thread::interrupt);
    }
    join(threads);
    List<MeasuredRun> runs = tasks.stream().flatMap(one -> one.measured().stream()).toList();
    if (runs.size() > 1 && runs.size() == tasks.size()) {
      SharedMachine machine = new SharedMachine(runs, isolated);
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
  void report(RunTask task) {
    deferred.get(tasks.indexOf(task)).replay();
  }
}
