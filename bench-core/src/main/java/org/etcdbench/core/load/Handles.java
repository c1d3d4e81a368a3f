package org.etcdbench.core.load;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** Looks up VarHandles for single-writer fields that need no full memory fence. */
final class Handles {
  private Handles() {}

  static VarHandle field(Class<?> owner, String name, Class<?> type) {
    try {
      return MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
          .findVarHandle(owner, name, type);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(owner + " has no field " + name, e);
    }
  }
}
