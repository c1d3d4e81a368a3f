package org.etcdbench.diagnose.snapshot;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.etcdbench.cluster.bolt.BoltFile;
import org.etcdbench.cluster.bolt.DamagedFileException;
import org.etcdbench.core.util.Units;

/**
 * The numbers of a protobuf message in the database, and its first field if that is a key. Other
 * fields are skipped, so no value is ever copied. etcd's {@code KeyValue}, {@code Lease} and {@code
 * AlarmMember} are read this way.
 */
final class StoredMessage {
  private static final int MAX_FIELD = 6;
  private static final byte[] NO_KEY = {};

  private final long[] numbers = new long[MAX_FIELD + 1];
  private byte[] key = NO_KEY;

  /** Reads the key or the value of this entry. */
  StoredMessage(ByteBuffer bytes, BoltFile.Entry entry) throws DamagedFileException {
    try {
      read(CodedInputStream.newInstance(bytes));
    } catch (IOException e) {
      throw invalid(entry);
    }
  }

  static DamagedFileException invalid(BoltFile.Entry entry) {
    return new DamagedFileException(
        "the record at byte " + Units.number(entry.valueAt()) + " is invalid");
  }

  private void read(CodedInputStream in) throws IOException {
    int previous = 0;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      int field = WireFormat.getTagFieldNumber(tag);
      int type = WireFormat.getTagWireType(tag);
      // after a damaged length, a part of the value could otherwise be taken for the key
      if (field <= previous
          || (type != WireFormat.WIRETYPE_VARINT && type != WireFormat.WIRETYPE_LENGTH_DELIMITED)) {
        throw new IOException("unexpected field");
      }
      if (type == WireFormat.WIRETYPE_VARINT && field <= MAX_FIELD) {
        numbers[field] = in.readInt64();
      } else if (field == 1) {
        key = in.readByteArray();
      } else {
        in.skipField(tag);
      }
      previous = field;
    }
  }

  byte[] key() {
    return key;
  }

  /** The number in a field, which protobuf omits if it is 0. */
  long number(int field) {
    return numbers[field];
  }
}
