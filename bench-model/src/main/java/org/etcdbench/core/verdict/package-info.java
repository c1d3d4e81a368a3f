/**
 * Decides whether the results of a run are valid, and reports findings about them.
 *
 * <p>Must not depend on how load is generated.
 */
@NullMarked
package org.etcdbench.core.verdict;

import org.jspecify.annotations.NullMarked;
