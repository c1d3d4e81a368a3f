/**
 * Orders the runs of a benchmark, assigns their clusters, and replaces spoiled runs.
 *
 * <p>Internal; may change in any release.
 */
@NullMarked
package org.etcdbench.core.run.internal.order;

import org.jspecify.annotations.NullMarked;
