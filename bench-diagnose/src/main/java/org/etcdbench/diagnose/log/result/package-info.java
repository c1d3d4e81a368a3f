/**
 * Value types for the results of etcd log analysis.
 *
 * <p>Must not depend on how logs are read or how the findings are worded.
 */
@NullMarked
package org.etcdbench.diagnose.log.result;

import org.jspecify.annotations.NullMarked;
