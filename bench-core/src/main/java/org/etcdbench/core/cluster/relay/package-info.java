/**
 * The way between members of ours: what one sends to another passes here and is held back for as
 * long as it would be under way between two places.
 *
 * <p>Must not know what passes, who the members are or how they are started: it copies bytes from
 * port to port, so that TLS passes too.
 *
 * <p>Internal; what was released of it stays.
 */
@NullMarked
package org.etcdbench.core.cluster.relay;

import org.jspecify.annotations.NullMarked;
