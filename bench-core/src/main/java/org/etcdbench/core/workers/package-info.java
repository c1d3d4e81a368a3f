/**
 * Generates one load from several processes. The workers coordinate through an etcd cluster. The
 * first worker makes all decisions and merges the reports of the others, so the rest of the run
 * sees a single load. This package does not start processes and does not depend on the plan.
 */
@NullMarked
package org.etcdbench.core.workers;

import org.jspecify.annotations.NullMarked;
