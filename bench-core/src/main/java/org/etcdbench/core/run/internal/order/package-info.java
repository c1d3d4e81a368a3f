/** Orders the runs of a benchmark, assigns their clusters, and replaces spoiled runs. */
@NullMarked
package org.etcdbench.core.run.internal.order;

import org.jspecify.annotations.NullMarked;
