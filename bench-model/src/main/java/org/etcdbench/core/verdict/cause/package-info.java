/**
 * Identifies what limited a scenario's performance, based on the activity of the members and the
 * load generator. Contains only pure functions over results.
 *
 * <p>Must not depend on how results are measured, observed, saved or printed.
 */
@NullMarked
package org.etcdbench.core.verdict.cause;

import org.jspecify.annotations.NullMarked;
