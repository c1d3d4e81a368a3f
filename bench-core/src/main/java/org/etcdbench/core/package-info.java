/**
 * Measures etcd clusters: the plan, the cluster under test, load generation, recording and results.
 *
 * <p>Must not depend on the command line, reports or a terminal.
 */
@NullMarked
package org.etcdbench.core;

import org.jspecify.annotations.NullMarked;
