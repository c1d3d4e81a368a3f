/**
 * The command {@code cluster}, which starts, stops and queries members, and its tables in the style
 * of etcdctl.
 */
@NullMarked
package org.etcdbench.cli.cluster;

import org.jspecify.annotations.NullMarked;
