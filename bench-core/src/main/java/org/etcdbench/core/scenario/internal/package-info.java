/** Rules about scenarios that several modules share. Internal. */
@NullMarked
package org.etcdbench.core.scenario.internal;

import org.jspecify.annotations.NullMarked;
