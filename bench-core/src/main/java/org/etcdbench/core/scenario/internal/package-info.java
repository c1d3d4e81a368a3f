/**
 * Builds and identifies scenarios, and has the rules about them that several modules share.
 * Internal.
 */
@NullMarked
package org.etcdbench.core.scenario.internal;

import org.jspecify.annotations.NullMarked;
