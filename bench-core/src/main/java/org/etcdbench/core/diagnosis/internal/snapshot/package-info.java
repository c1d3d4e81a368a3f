/** Reads and judges etcd's database files, without keeping any value. Internal. */
@NullMarked
package org.etcdbench.core.diagnosis.internal.snapshot;

import org.jspecify.annotations.NullMarked;
