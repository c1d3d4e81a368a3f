/** The rules that find faults in evidence, and the ranking of the problems found. */
@NullMarked
package org.etcdbench.diagnose.rules;

import org.jspecify.annotations.NullMarked;
