/** Reads the pages of a bbolt database, in which etcd stores its data. */
@NullMarked
package org.etcdbench.cluster.bolt;

import org.jspecify.annotations.NullMarked;
