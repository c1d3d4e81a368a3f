/**
 * Decides whether the results of a run are valid, and reports findings about them.
 *
 * <p>Must not depend on how load is generated.
 *
 * <p>Internal; released signatures remain compatible.
 */
@NullMarked
package org.etcdbench.core.verdict;

import org.jspecify.annotations.NullMarked;
