/**
 * Monitors the members and the machine during the load: leadership, lost members and machine
 * properties.
 *
 * <p>Must not depend on the load, the driver or how observations affect a result.
 */
@NullMarked
package org.etcdbench.core.observe;

import org.jspecify.annotations.NullMarked;
