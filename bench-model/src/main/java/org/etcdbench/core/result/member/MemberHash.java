package org.etcdbench.core.result.member;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A member's hash of its keys, values and history up to one revision.
 *
 * @param endpoint the client URL that was queried
 * @param hash an unsigned 32-bit value; null on error
 * @param compactRevision the compact revision, which must match for hashes to be comparable; null
 *     if never compacted, or on error
 * @param error the error message; empty on success
 */
public record MemberHash(
    String endpoint, @Nullable Long hash, @Nullable Long compactRevision, String error) {

  public MemberHash {
    Objects.requireNonNull(endpoint, "endpoint is null");
    if ((hash == null) == error.isEmpty()) {
      throw new IllegalArgumentException(
          "exactly one of hash and error must be set, got: " + hash + " and '" + error + "'");
    }
  }
}
