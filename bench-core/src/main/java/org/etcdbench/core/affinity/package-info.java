/**
 * Records whether the generator is pinned to some of the machine's CPUs, for code that counts CPUs.
 *
 * <p>Must not depend on any other part of core.
 */
@NullMarked
package org.etcdbench.core.affinity;

import org.jspecify.annotations.NullMarked;
