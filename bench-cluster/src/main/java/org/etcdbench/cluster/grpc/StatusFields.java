package org.etcdbench.cluster.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.StatusResponse;
import java.util.List;
import java.util.Optional;

/**
 * The fields of a status response that not every jetcd defines, read by their numbers in etcd's
 * {@code rpc.proto}. jetcd 0.8.6 is the first to define any of them.
 */
public final class StatusFields {
  private static final int RAFT_APPLIED_INDEX = 7;
  private static final int ERRORS = 8;
  private static final int DB_SIZE_IN_USE = 9;
  private static final int IS_LEARNER = 10;
  private static final int DB_SIZE_QUOTA = 12;

  private final UnknownFieldSet fields;

  public StatusFields(StatusResponse status) {
    try {
      // without a schema, the fields that this jetcd defines are read like all others
      fields = UnknownFieldSet.parseFrom(status.toByteString());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("protobuf cannot read its own output", e);
    }
  }

  public long raftAppliedIndex() {
    return number(RAFT_APPLIED_INDEX);
  }

  public List<String> errors() {
    return fields.getField(ERRORS).getLengthDelimitedList().stream()
        .map(ByteString::toStringUtf8)
        .toList();
  }

  public long dbSizeInUseBytes() {
    return number(DB_SIZE_IN_USE);
  }

  public boolean learner() {
    return number(IS_LEARNER) != 0;
  }

  /** Empty before etcd 3.6. */
  public Optional<Long> quotaBytes() {
    return Optional.of(number(DB_SIZE_QUOTA)).filter(quota -> quota > 0);
  }

  /** In protobuf, an absent number is 0, and the last of several counts. */
  private long number(int field) {
    List<Long> values = fields.getField(field).getVarintList();
    return values.isEmpty() ? 0 : values.get(values.size() - 1);
  }
}
