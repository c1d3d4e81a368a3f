/**
 * What all kinds of experiment share: the session with its clusters, and the listeners of a run.
 * The subpackages execute a plan.
 *
 * <p>These packages must not depend on YAML, result files, the command line or reports.
 */
@NullMarked
package org.etcdbench.core.run;

import org.jspecify.annotations.NullMarked;
