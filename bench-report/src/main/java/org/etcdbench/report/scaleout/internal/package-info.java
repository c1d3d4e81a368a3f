/** The measurements that a prediction is made from and checked against. Internal. */
@NullMarked
package org.etcdbench.report.scaleout.internal;

import org.jspecify.annotations.NullMarked;
