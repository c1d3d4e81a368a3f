package org.etcdbench.core.disturb;

/** A period of time, in nanoseconds after the load started. It excludes its end. */
record Span(long fromNs, long toNs) {

  long lengthNs() {
    return toNs - fromNs;
  }
}
