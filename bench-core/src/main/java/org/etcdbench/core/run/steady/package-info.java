/**
 * Detects whether a run has reached a steady state, in three stages: a gate during warm-up,
 * trimming of data that was recorded too early, and a check of the remainder. {@link
 * org.etcdbench.core.run.steady.SteadyState} explains the rule.
 *
 * <p>Contains pure functions of series with one value per second. Must not depend on the source of
 * the series, how long the caller waits, or what the caller does with the result.
 */
@NullMarked
package org.etcdbench.core.run.steady;

import org.jspecify.annotations.NullMarked;
