/** Reads the pages of a bbolt database, in which etcd stores its data. Internal. */
@NullMarked
package org.etcdbench.core.internal.bolt;

import org.jspecify.annotations.NullMarked;
