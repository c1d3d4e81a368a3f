/** Internal. Plans of membership changes, and checks of their predictions. */
@NullMarked
package org.etcdbench.report.internal.scaleout;

import org.jspecify.annotations.NullMarked;
