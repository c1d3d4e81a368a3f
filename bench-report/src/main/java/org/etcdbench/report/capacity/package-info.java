/**
 * The answer of a capacity search, and which cluster size suffices, with its document, JSON and
 * JUnit report.
 */
@NullMarked
package org.etcdbench.report.capacity;

import org.jspecify.annotations.NullMarked;
