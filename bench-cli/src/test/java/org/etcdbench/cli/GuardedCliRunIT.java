package org.etcdbench.cli;

class GuardedCliRunIT extends GuardContract {

  GuardedCliRunIT() {
    super(EntryPoint.Caller.CLI, EntryPoint.Kind.RUN);
  }
}
