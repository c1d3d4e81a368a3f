/**
 * Parses a profile (the YAML file that defines what to run) and its {@code -p} overrides into a
 * {@link org.etcdbench.core.plan.Plan}. Reports all errors at once, each with its location.
 *
 * <p>Must not depend on plan execution, clusters, saved results or the command line.
 */
@NullMarked
package org.etcdbench.core.profile;

import org.jspecify.annotations.NullMarked;
