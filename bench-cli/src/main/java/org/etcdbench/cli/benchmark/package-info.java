/**
 * The command {@code benchmark}. It translates the command lines of etcd's {@code benchmark} tool
 * into profiles, and prints their results.
 */
@NullMarked
package org.etcdbench.cli.benchmark;

import org.jspecify.annotations.NullMarked;
