/**
 * Connects a load to its target members and runs it under the guards.
 *
 * <p>Internal; may change in any release.
 */
@NullMarked
package org.etcdbench.core.run.internal.load;

import org.jspecify.annotations.NullMarked;
