/**
 * Calls that depend on earlier responses, which only the lean driver sends: STM transactions with
 * their locks, and watches that are created one after the other. Only that driver also knows how
 * many of them a connection can hold.
 *
 * <p>Must not depend on the driver SPI, the load or a clock.
 */
@NullMarked
package org.etcdbench.core.driver.calls;

import org.jspecify.annotations.NullMarked;
