/** The table of profile settings, and the parsers of their values. Internal. */
@NullMarked
package org.etcdbench.core.scenario.internal.setting;

import org.jspecify.annotations.NullMarked;
