package org.etcdbench.core.workers;

import java.util.List;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.load.Limits;
import org.etcdbench.core.load.LoadLoop;
import org.etcdbench.core.load.Loops;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.scenario.IterationLength;

/**
 * One iteration that workers are to send together.
 *
 * @param load what stays the same in all iterations of a run
 * @param pinned the member of each connection of all workers
 * @param index within its kind, from 1
 */
public record Order(
    SharedLoad load,
    List<Endpoint> pinned,
    IterationResult.Kind kind,
    int index,
    IterationLength length) {
  /** The names of the members that are asked. */
  public List<String> members() {
    return pinned.stream().map(Endpoint::member).distinct().toList();
  }

  /** The loop of one worker, over its own connections. */
  public LoadLoop loop(Loops loops, List<Connection> connections, Limits limits) {
    return kind == IterationResult.Kind.WARMUP
        ? loops.warmup(connections, length, index, limits)
        : loops.measurement(connections, length, index, limits);
  }
}
