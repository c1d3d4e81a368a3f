/**
 * Types that the library, the runner and the commands share.
 *
 * <p>Internal; may change in any release.
 */
@NullMarked
package org.etcdbench.api.internal;

import org.jspecify.annotations.NullMarked;
