/**
 * The relay between managed members. Peer traffic passes through it and is delayed to simulate the
 * network latency between two sites.
 *
 * <p>Must not depend on the content of the traffic, on the identity of the members or on how they
 * are started. It copies bytes from port to port, so it also works with TLS.
 */
@NullMarked
package org.etcdbench.cluster.relay;

import org.jspecify.annotations.NullMarked;
