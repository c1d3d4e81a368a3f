package org.etcdbench.core.driver.coordination;

import com.google.protobuf.ByteString;

/** Key ranges. Internal to the drivers. */
public final class Prefixes {
  private Prefixes() {}

  /** The first key after all that have this prefix, which must end with an ASCII character. */
  public static ByteString behind(ByteString prefix) {
    byte[] end = prefix.toByteArray();
    end[end.length - 1]++;
    return ByteString.copyFrom(end);
  }
}
