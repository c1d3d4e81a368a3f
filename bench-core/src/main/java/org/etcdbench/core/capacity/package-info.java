/**
 * Searches for the highest rate that meets a latency target. Decides which rate to try next, how
 * long to run it, and what each trial proves. The input is rates and verdicts, and the output is
 * the next trial.
 *
 * <p>Must not depend on members, threads or clocks, so that the same search can run in virtual
 * time.
 */
@NullMarked
package org.etcdbench.core.capacity;

import org.jspecify.annotations.NullMarked;
