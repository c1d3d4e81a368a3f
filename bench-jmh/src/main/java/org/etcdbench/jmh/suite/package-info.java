/** Reports the outcomes and durations of the project's tests, from Maven's test reports. */
@NullMarked
package org.etcdbench.jmh.suite;

import org.jspecify.annotations.NullMarked;
