/**
 * Executes a plan: starts the cluster, drives the load, monitors the cluster and returns the
 * results.
 *
 * <p>Must not depend on YAML, result files, the command line or reports.
 */
@NullMarked
package org.etcdbench.core.run;

import org.jspecify.annotations.NullMarked;
