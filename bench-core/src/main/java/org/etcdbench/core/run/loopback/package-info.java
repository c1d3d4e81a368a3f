/**
 * A cluster within this process, against which the load generator warms up without sending load to
 * members.
 */
@NullMarked
package org.etcdbench.core.run.loopback;

import org.jspecify.annotations.NullMarked;
