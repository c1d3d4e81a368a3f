package org.etcdbench.cli;

class GuardedLibraryRunIT extends GuardContract {

  GuardedLibraryRunIT() {
    super(EntryPoint.Caller.LIBRARY, EntryPoint.Kind.RUN);
  }
}
