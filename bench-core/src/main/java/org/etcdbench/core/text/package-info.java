/**
 * The single entry point for reading user-supplied text files: profiles, tables, certificates and
 * passwords. Handles the encodings and line endings that editors and spreadsheets produce.
 *
 * <p>Must not interpret the content of these files.
 */
@NullMarked
package org.etcdbench.core.text;

import org.jspecify.annotations.NullMarked;
