/**
 * A programmable KV server that provides ground truth for driver tests. Tests compare the drivers'
 * measured times with the server's, and check the outcome of each injected fault.
 *
 * <p>The server must not depend on any driver or on the product's protocol code, so that it is an
 * independent reference. Only the tests and benchmark here use the driver SPI.
 */
@NullMarked
package org.etcdbench.core.driver.truth;

import org.jspecify.annotations.NullMarked;
