package org.etcdbench.core.workers;

import java.nio.ByteBuffer;
import java.util.List;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.result.Finding;

/**
 * A worker's results for one {@link Order}.
 *
 * @param lateNs how late the worker started
 * @param sent the number of requests sent in the run so far
 * @param lateWrites whether members may still apply some of the worker's writes
 * @param findings the worker's findings in the run so far
 * @param followed serialized per-request observations
 */
public record WorkerReport(
    List<LoopResult> windows,
    long lateNs,
    long sent,
    boolean lateWrites,
    List<Finding> findings,
    ByteBuffer followed) {}
