/** Reads and judges etcd's database files, without keeping any value. */
@NullMarked
package org.etcdbench.diagnose.snapshot;

import org.jspecify.annotations.NullMarked;
