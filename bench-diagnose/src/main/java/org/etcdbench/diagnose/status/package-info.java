/**
 * Decides which member each output of etcdctl describes and which output is the latest, and judges
 * the resulting state.
 */
@NullMarked
package org.etcdbench.diagnose.status;

import org.jspecify.annotations.NullMarked;
