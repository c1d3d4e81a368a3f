package org.etcdbench.core.result;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The place of a result among those that one command measured together.
 *
 * @param index 0 for the reference, with which the others are compared
 * @param partner the ID of the reference; in the reference itself, that of the second result
 * @param binarySha256 identifies the reference's etcd if it states no commit; otherwise null
 */
public record PairSide(int index, String partner, @Nullable String binarySha256) {
  public PairSide {
    Objects.requireNonNull(partner, "partner is null");
    if (index < 0) {
      throw new IllegalArgumentException("index must be >= 0, got: " + index);
    }
  }
}
