/** Describes how imported tables were read, so that the user can correct it. Internal. */
@NullMarked
package org.etcdbench.report.imported.internal;

import org.jspecify.annotations.NullMarked;
