/**
 * The calls that clients make for leases, locks and elections, each client over one connection. One
 * implementation uses the stubs of etcd's gRPC API, and the other uses the jetcd clients.
 *
 * <p>Must not depend on the driver SPI, the load or a clock: it only sends calls and reports their
 * outcome.
 */
@NullMarked
package org.etcdbench.core.driver.coordination;

import org.jspecify.annotations.NullMarked;
