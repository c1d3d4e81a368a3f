/** Internal: compares the effect of the cluster size in results from different machines. */
@NullMarked
package org.etcdbench.report.summary.internal.sizes;

import org.jspecify.annotations.NullMarked;
