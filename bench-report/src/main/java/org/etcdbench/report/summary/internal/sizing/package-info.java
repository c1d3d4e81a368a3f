/** Decides whether a cluster and its database quota are large enough for a load. Internal. */
@NullMarked
package org.etcdbench.report.summary.internal.sizing;

import org.jspecify.annotations.NullMarked;
