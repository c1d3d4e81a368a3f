package org.etcdbench.diagnose.status;

import java.util.List;
import java.util.stream.Stream;

/** The output of one run of a command. Its rows describe the same moment. */
public record Output(Context context, List<Observation> rows) {
  <T extends Observation> Stream<T> rows(Class<T> kind) {
    return rows.stream().filter(kind::isInstance).map(kind::cast);
  }
}
