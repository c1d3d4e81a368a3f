package org.etcdbench.core.driver.coordination;

import com.google.protobuf.ByteString;
import org.etcdbench.core.util.RangeEnd;

/** Key ranges. Internal to the drivers. */
public final class Prefixes {
  private Prefixes() {}

  /** The first key after all that have this prefix. */
  public static ByteString behind(ByteString prefix) {
    return ByteString.copyFrom(RangeEnd.ofPrefix(prefix.toByteArray()));
  }
}
