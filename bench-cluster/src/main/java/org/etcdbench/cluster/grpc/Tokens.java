package org.etcdbench.cluster.grpc;

import org.jspecify.annotations.Nullable;

/** Supplies auth tokens. Implementations are thread-safe and never block. */
public interface Tokens {
  /** Supplies no token, for unauthenticated requests. */
  Tokens NONE =
      new Tokens() {
        @Override
        public @Nullable String current() {
          return null;
        }

        @Override
        public void refused(String token) {
          // There is no token to replace.
        }

        @Override
        public void whenReplaced(String token, Runnable then) {
          // There is never a replacement.
        }
      };

  /** The token for the next request, or null. Returns the same instance until the token changes. */
  @Nullable String current();

  /** Reports a rejected token. Starts a refresh unless one is in progress or already done. */
  void refused(String token);

  /** Runs {@code then} once the token is replaced: immediately, or later on any thread. */
  void whenReplaced(String token, Runnable then);
}
