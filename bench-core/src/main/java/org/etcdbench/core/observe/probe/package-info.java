/**
 * Sends occasional reads to an existing cluster during the load, to measure the latency that the
 * cluster's other clients experience.
 *
 * <p>Must not depend on the load or on the action taken when latency is too high.
 */
@NullMarked
package org.etcdbench.core.observe.probe;

import org.jspecify.annotations.NullMarked;
