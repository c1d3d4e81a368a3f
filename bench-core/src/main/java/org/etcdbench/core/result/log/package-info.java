/**
 * Value types for the results of etcd log analysis.
 *
 * <p>Must not depend on how logs are read or how the findings are worded.
 *
 * <p>Internal; scripts use the JSON of the {@code logs} command.
 */
@NullMarked
package org.etcdbench.core.result.log;

import org.jspecify.annotations.NullMarked;
