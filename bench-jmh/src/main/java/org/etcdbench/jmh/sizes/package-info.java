/**
 * Measures how repeatable a comparison of cluster sizes is, and how often it raises a false alarm.
 */
@NullMarked
package org.etcdbench.jmh.sizes;

import org.jspecify.annotations.NullMarked;
