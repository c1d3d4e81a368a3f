/**
 * Sends requests to members: the driver SPI and its implementations.
 *
 * <p>Must not depend on a clock, the load or a recorder: the caller of the SPI measures, and a
 * driver only sends a request and reports its outcome.
 */
@NullMarked
package org.etcdbench.core.driver;

import org.jspecify.annotations.NullMarked;
