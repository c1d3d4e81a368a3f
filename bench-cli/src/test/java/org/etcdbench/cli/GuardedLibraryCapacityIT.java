package org.etcdbench.cli;

class GuardedLibraryCapacityIT extends GuardContract {

  GuardedLibraryCapacityIT() {
    super(EntryPoint.Caller.LIBRARY, EntryPoint.Kind.CAPACITY);
  }
}
