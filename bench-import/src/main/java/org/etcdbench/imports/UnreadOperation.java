package org.etcdbench.imports;

import java.util.List;
import java.util.Set;
import org.etcdbench.core.scenario.Operation;

/** A cell that names operations, in a column that was not read as the operation. */
record UnreadOperation(Place place, String cell, Set<Operation> named) {
  UnreadOperation {
    named = Set.copyOf(named);
  }

  /**
   * Checks that the user's operation can be that of the cell's row.
   *
   * @throws ImportException if the cell names another
   */
  void require(Operation given) throws ImportException {
    if (!named.stream().allMatch(name -> OperationWords.mayCall(given, name))) {
      throw new ImportException(
          place.text(),
          "'"
              + cell
              + "' names another operation than -p operation="
              + given.label()
              + "; give the column the role operation, or variant if it describes something else",
          List.of(Notes.heading(place.heading())));
    }
  }
}
