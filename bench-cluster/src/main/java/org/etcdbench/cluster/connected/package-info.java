/**
 * Connected clusters: the behavior that all clusters share, and the behavior that all managed
 * members share, wherever they run.
 *
 * <p>Must not depend on whether a member is a process or a container, or on how it is started.
 */
@NullMarked
package org.etcdbench.cluster.connected;

import org.jspecify.annotations.NullMarked;
