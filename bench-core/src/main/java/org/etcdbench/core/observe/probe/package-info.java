/**
 * Asks an existing cluster lightly while load runs, as its other clients would, to see how long
 * they wait for their answers.
 *
 * <p>Must not know the load, or what is done about the answer.
 *
 * <p>Internal; what was released of it stays.
 */
@NullMarked
package org.etcdbench.core.observe.probe;

import org.jspecify.annotations.NullMarked;
