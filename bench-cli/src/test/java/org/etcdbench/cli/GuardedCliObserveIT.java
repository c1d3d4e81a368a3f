package org.etcdbench.cli;

class GuardedCliObserveIT extends GuardContract {

  GuardedCliObserveIT() {
    super(EntryPoint.Caller.CLI, EntryPoint.Kind.OBSERVE);
  }
}
