package org.etcdbench.runner;

import java.io.OutputStream;
import org.etcdbench.core.capacity.CapacityListener;
import org.etcdbench.core.disturb.DisturbListener;
import org.etcdbench.core.run.RunListener;

/** Receives what happens during an experiment, on the thread that runs it. */
public interface RunnerListener {

  /** Reports a setup step, such as finding an etcd binary. */
  void progress(String line);

  /** Reports how far a long step has got, such as a prefill. The next report supersedes it. */
  default void status(String line) {
    progress(line);
  }

  void warning(String line);

  /** From now on, killing this process may leave keys. The advice says how to delete them. */
  default void keysMayRemain(String advice) {}

  /**
   * The expected number of repetitions has been set or has changed. Only a run with a goal and a
   * resumed run report this.
   *
   * @param before how many an earlier invocation finished
   * @param total including those
   */
  default void runsExpected(int before, int total) {}

  /** Receives, on another thread, the stderr of the child processes of a forked plan. */
  default OutputStream forkStderr() {
    return OutputStream.nullOutputStream();
  }

  /** The listener for the runs of one of the {@link RunPreview#plans}, by its index. */
  RunListener runs(int plan);

  /** The listener for a capacity search. */
  default CapacityListener searches() {
    return new CapacityListener() {};
  }

  /** The listener for the events of a disturbed or observed cluster. */
  default DisturbListener events() {
    return new DisturbListener() {};
  }
}
