/**
 * The one way in for text files that people bring: profiles, tables, certificates, passwords. It
 * knows how editors and spreadsheets save text.
 *
 * <p>Must not know what any of these files says.
 *
 * <p>Internal; what was released of it stays.
 */
@NullMarked
package org.etcdbench.core.text;

import org.jspecify.annotations.NullMarked;
