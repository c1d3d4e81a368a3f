/** Reports the time that the project's tests take, from Maven's test reports. */
@NullMarked
package org.etcdbench.jmh.suite;

import org.jspecify.annotations.NullMarked;
