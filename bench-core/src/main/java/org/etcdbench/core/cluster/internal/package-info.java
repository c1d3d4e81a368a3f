/** Records and cleans up what a run leaves in an existing cluster. Internal. */
@NullMarked
package org.etcdbench.core.cluster.internal;

import org.jspecify.annotations.NullMarked;
