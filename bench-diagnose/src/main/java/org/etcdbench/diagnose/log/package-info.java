/** Analyzes the logs that users bring: slow requests, their causes, and faults. */
@NullMarked
package org.etcdbench.diagnose.log;

import org.jspecify.annotations.NullMarked;
