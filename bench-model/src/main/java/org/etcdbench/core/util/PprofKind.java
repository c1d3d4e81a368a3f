package org.etcdbench.core.util;

/** The Go profiles of a result, which are stored as {@code pprof/<test>/<name><suffix>}. */
public enum PprofKind {
  CPU(".cpu.pprof"),
  HEAP(".heap.pprof");

  public static final String DIRECTORY = "pprof";

  private final String suffix;

  PprofKind(String suffix) {
    this.suffix = suffix;
  }

  public String suffix() {
    return suffix;
  }
}
