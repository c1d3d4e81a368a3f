package org.etcdbench.cli;

class GuardedLibraryObserveIT extends GuardContract {

  GuardedLibraryObserveIT() {
    super(EntryPoint.Caller.LIBRARY, EntryPoint.Kind.OBSERVE);
  }
}
