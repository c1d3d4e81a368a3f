/** Knows where versions of etcd count a metric differently. Internal. */
@NullMarked
package org.etcdbench.report.metric.internal;

import org.jspecify.annotations.NullMarked;
