/**
 * Defines the events that can be applied to a cluster under load, validates their order, and
 * computes their impact from the recorded requests. Contains only pure computation.
 *
 * <p>Must not depend on how events are applied to a member or how requests are sent.
 */
@NullMarked
package org.etcdbench.core.disturb;

import org.jspecify.annotations.NullMarked;
