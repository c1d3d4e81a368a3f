/**
 * The clock and waiting, injected together, so that everything above can be tested without time
 * passing.
 *
 * <p>Stands below all of core and must not know any of it.
 *
 * <p>Internal; what was released of it stays.
 */
@NullMarked
package org.etcdbench.core.time;

import org.jspecify.annotations.NullMarked;
