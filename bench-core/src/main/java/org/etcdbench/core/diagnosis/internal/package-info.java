/** Internal. The rules that find faults in evidence, and the ranking of the problems found. */
@NullMarked
package org.etcdbench.core.diagnosis.internal;

import org.jspecify.annotations.NullMarked;
