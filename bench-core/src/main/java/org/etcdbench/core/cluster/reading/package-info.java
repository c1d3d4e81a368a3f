/**
 * Reads the keys of a cluster and watches writes to them, through one member and without writing
 * anything. The entry point is {@link org.etcdbench.core.cluster.reading.MemberData}.
 *
 * <p>Must not depend on how the keys are interpreted.
 */
@NullMarked
package org.etcdbench.core.cluster.reading;

import org.jspecify.annotations.NullMarked;
