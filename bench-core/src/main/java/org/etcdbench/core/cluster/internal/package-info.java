/** Records and cleans up the keys and leases that a run leaves in an existing cluster. Internal. */
@NullMarked
package org.etcdbench.core.cluster.internal;

import org.jspecify.annotations.NullMarked;
