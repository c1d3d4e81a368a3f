/** Internal. The names and phrases by which a line of etcd's log is recognized. */
@NullMarked
package org.etcdbench.core.observe.logs.internal;

import org.jspecify.annotations.NullMarked;
