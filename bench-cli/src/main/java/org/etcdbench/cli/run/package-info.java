/**
 * The command {@code run}, and the options, session and progress output that all measuring commands
 * share.
 */
@NullMarked
package org.etcdbench.cli.run;

import org.jspecify.annotations.NullMarked;
