package org.etcdbench.core.workers;

import java.nio.ByteBuffer;
import java.util.List;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.result.Finding;

/**
 * What a worker measured of an {@link Order}.
 *
 * @param lateNs how much later it began than it was to
 * @param sent its requests of the run so far
 * @param lateWrites whether members may still apply writes of it
 * @param findings of the run so far
 * @param followed what was tallied or logged of single requests
 */
public record WorkerReport(
    List<LoopResult> windows,
    long lateNs,
    long sent,
    boolean lateWrites,
    List<Finding> findings,
    ByteBuffer followed) {}
