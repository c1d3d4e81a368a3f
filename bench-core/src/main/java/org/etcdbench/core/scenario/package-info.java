/**
 * Defines a {@link org.etcdbench.core.scenario.Scenario}, which is one row of a comparison:
 * operation, consistency, target, load, sizes and duration. Also defines the possible outcomes of a
 * request.
 *
 * <p>For users, together with {@code org.etcdbench.api}.
 */
// Contains only value types. Must not depend on how requests are built, sent, timed or stored.
@NullMarked
package org.etcdbench.core.scenario;

import org.jspecify.annotations.NullMarked;
