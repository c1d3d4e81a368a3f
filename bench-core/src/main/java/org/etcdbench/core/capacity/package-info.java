/**
 * Searches the highest rate that holds a latency target: which rate to try next, how long, and what
 * a trial proves. Rates and verdicts go in, the next trial comes out.
 *
 * <p>Must not know members, threads or clocks: the same search runs in virtual time.
 *
 * <p>Internal; what was released of it stays.
 */
@NullMarked
package org.etcdbench.core.capacity;

import org.jspecify.annotations.NullMarked;
