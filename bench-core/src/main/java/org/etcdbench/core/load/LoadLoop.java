package org.etcdbench.core.load;

import java.util.List;

/** Drives a load once, from the first request to the last response. */
public interface LoadLoop {

  /** Runs the load and returns a result for each measured window, in order; never empty. */
  List<LoopResult> run();
}
