package org.etcdbench.cluster;

import com.google.protobuf.ByteString;
import java.util.Optional;

/**
 * Range operations that transfer no values. Each scans the whole range on the member and blocks
 * writes meanwhile.
 */
interface KeyStore {

  /** The first key of a range and the number of keys in the range. */
  record First(ByteString key, long count) {}

  /** Returns empty if the range has no keys. */
  Optional<First> first(KeyRange range) throws ClusterException;

  long count(KeyRange range) throws ClusterException;

  /** Deletes the range in one request. */
  void delete(KeyRange range) throws ClusterException;
}
