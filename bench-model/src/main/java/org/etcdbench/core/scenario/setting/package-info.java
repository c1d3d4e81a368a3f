/** The table of profile settings, and the parsers of their values. */
@NullMarked
package org.etcdbench.core.scenario.setting;

import org.jspecify.annotations.NullMarked;
