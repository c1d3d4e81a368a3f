/**
 * Measures etcd clusters: what to run, the cluster under test, the load, the recording and the
 * result.
 *
 * <p>Must not know the command line, reports or a terminal.
 *
 * <p>Internal; what was released of it stays.
 */
@NullMarked
package org.etcdbench.core;

import org.jspecify.annotations.NullMarked;
