/**
 * What can be done to a cluster under load, in which order, and what its requests say of it: pure
 * computation.
 *
 * <p>Must not know how anything is done to a member, nor how requests are sent.
 *
 * <p>Internal; what was released of it stays.
 */
@NullMarked
package org.etcdbench.core.disturb;

import org.jspecify.annotations.NullMarked;
