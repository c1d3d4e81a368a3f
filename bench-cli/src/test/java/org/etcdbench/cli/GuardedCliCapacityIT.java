package org.etcdbench.cli;

class GuardedCliCapacityIT extends GuardContract {

  GuardedCliCapacityIT() {
    super(EntryPoint.Caller.CLI, EntryPoint.Kind.CAPACITY);
  }
}
