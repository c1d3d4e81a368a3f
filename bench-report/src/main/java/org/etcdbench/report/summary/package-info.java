/**
 * Says what a result comes to, once, for whoever writes it: the answer in a sentence, how sure it
 * is, one row of figures for each test, and what the figures are good for.
 *
 * <p>Must not know where a line ends, nor any format.
 *
 * <p>Internal; what was released of it stays.
 */
@NullMarked
package org.etcdbench.report.summary;

import org.jspecify.annotations.NullMarked;
