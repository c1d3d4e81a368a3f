/** The documents and the JSON of a diagnosis, a log analysis, a snapshot and a preflight. */
@NullMarked
package org.etcdbench.diagnose.report;

import org.jspecify.annotations.NullMarked;
