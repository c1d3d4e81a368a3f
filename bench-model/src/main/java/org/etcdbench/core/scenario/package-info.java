/**
 * Defines a {@link org.etcdbench.core.scenario.Scenario}, which is one row of a comparison:
 * operation, consistency, target, load, sizes and duration. Also defines the possible outcomes of a
 * request.
 *
 * <p>The library returns some of these types. Their accessors are supported, but their constructors
 * and other methods are not, except those of {@link org.etcdbench.core.scenario.Slo}.
 */
// Contains only value types. Must not depend on how requests are built, sent, timed or stored.
@NullMarked
package org.etcdbench.core.scenario;

import org.jspecify.annotations.NullMarked;
