/**
 * The system under test: the members, their source (an existing cluster or managed members), and
 * the queries and maintenance operations that a run performs on them.
 *
 * <p>Must not depend on the load, recorders or result files.
 */
@NullMarked
package org.etcdbench.cluster;

import org.jspecify.annotations.NullMarked;
