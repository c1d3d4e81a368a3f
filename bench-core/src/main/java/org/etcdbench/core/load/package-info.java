/**
 * Sends the requests that a scenario specifies and records their latency. The load is either closed
 * (each client waits for its response) or open (requests follow a schedule regardless of
 * responses). The entry point is {@link org.etcdbench.core.load.Loops}.
 *
 * <p>Must not depend on members, other than connections to them, or on how results are evaluated.
 */
@NullMarked
package org.etcdbench.core.load;

import org.jspecify.annotations.NullMarked;
