/**
 * Guards that stop a load before it harms a cluster or its other clients, or fills the members'
 * databases.
 */
@NullMarked
package org.etcdbench.core.run.guard;

import org.jspecify.annotations.NullMarked;
