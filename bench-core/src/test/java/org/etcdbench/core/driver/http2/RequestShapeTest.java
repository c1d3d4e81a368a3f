package org.etcdbench.core.driver.http2;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestShapeTest {
  private final SplittableRandom random = new SplittableRandom(1);

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private static byte[] written(RequestShape shape, byte[] key, byte[] value) {
    ByteBuf out = Unpooled.buffer();
    shape.writeFrame(out, 7, key, value);
    return ByteBufUtil.getBytes(out);
  }

  private static byte[] frame(int streamId, MessageLite message) {
    ByteBuf grpc = Responses.framed(message);
    ByteBuf out = Unpooled.buffer();
    out.writeMedium(grpc.readableBytes()).writeByte(0).writeByte(1).writeInt(streamId);
    return ByteBufUtil.getBytes(out.writeBytes(grpc));
  }

  @ParameterizedTest
  @CsvSource({"8,256", "1,0", "1,1", "127,127", "128,128", "300,16383", "300,16384", "16,1000000"})
  void writesAPutAsProtobufDoes(int keyBytes, int valueBytes) {
    RequestShape shape = RequestShape.put(keyBytes, valueBytes);
    for (int i = 0; i < 3; i++) {
      byte[] key = bytes(keyBytes);
      byte[] value = bytes(valueBytes);
      PutRequest expected =
          PutRequest.newBuilder()
              .setKey(ByteString.copyFrom(key))
              .setValue(ByteString.copyFrom(value))
              .build();

      assertThat(written(shape, key, value)).isEqualTo(frame(7, expected));
      assertThat(shape.messageBytes()).isEqualTo(5 + expected.getSerializedSize());
    }
  }

  @ParameterizedTest
  @CsvSource({"8,true", "8,false", "1,true", "128,false", "20000,true"})
  void writesARangeAsProtobufDoes(int keyBytes, boolean serializable) {
    RequestShape shape = RequestShape.range(keyBytes, serializable);
    for (int i = 0; i < 3; i++) {
      byte[] key = bytes(keyBytes);
      RangeRequest expected =
          RangeRequest.newBuilder()
              .setKey(ByteString.copyFrom(key))
              .setSerializable(serializable)
              .build();

      assertThat(written(shape, key, new byte[0])).isEqualTo(frame(7, expected));
    }
  }

  @ParameterizedTest
  @CsvSource({"8,500,true", "1,1,false", "200,100000,false"})
  void writesAListAsProtobufDoes(int keyBytes, int limit, boolean serializable) {
    byte[] end = bytes(5);
    RequestShape shape = RequestShape.list(keyBytes, end, limit, serializable);
    byte[] key = bytes(keyBytes);
    RangeRequest expected =
        RangeRequest.newBuilder()
            .setKey(ByteString.copyFrom(key))
            .setRangeEnd(ByteString.copyFrom(end))
            .setLimit(limit)
            .setSerializable(serializable)
            .build();

    assertThat(written(shape, key, new byte[0])).isEqualTo(frame(7, expected));
  }

  @Test
  void writesDeletionsCountsAndListsOfKeysAsProtobufDoes() {
    byte[] end = bytes(5);
    byte[] key = bytes(9);
    RangeRequest.Builder range =
        RangeRequest.newBuilder()
            .setKey(ByteString.copyFrom(key))
            .setRangeEnd(ByteString.copyFrom(end));

    assertThat(written(RequestShape.delete(9), key, new byte[0]))
        .isEqualTo(
            frame(7, DeleteRangeRequest.newBuilder().setKey(ByteString.copyFrom(key)).build()));
    assertThat(written(RequestShape.count(9, end, true), key, new byte[0]))
        .isEqualTo(frame(7, range.clone().setSerializable(true).setCountOnly(true).build()));
    assertThat(written(RequestShape.keys(9, end, 300, false), key, new byte[0]))
        .isEqualTo(frame(7, range.clone().setLimit(300).setKeysOnly(true).build()));
  }

  @ParameterizedTest
  @CsvSource({"8,256", "1,0", "127,127", "300,16384", "16,1000000"})
  void writesAChangeOfAKeyThatExists(int keyBytes, int valueBytes) throws Exception {
    RequestShape shape = RequestShape.update(keyBytes, valueBytes);
    for (int i = 0; i < 3; i++) {
      ByteString key = ByteString.copyFrom(bytes(keyBytes));
      ByteString value = ByteString.copyFrom(bytes(valueBytes));
      TxnRequest expected =
          TxnRequest.newBuilder()
              .addCompare(
                  Compare.newBuilder()
                      .setResult(Compare.CompareResult.NOT_EQUAL)
                      .setTarget(Compare.CompareTarget.MOD)
                      .setKey(key)
                      .setModRevision(0))
              .addSuccess(
                  RequestOp.newBuilder()
                      .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value)))
              .addFailure(
                  RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key)))
              .build();

      byte[] frame = written(shape, key.toByteArray(), value.toByteArray());

      // Compare parsed messages, because fields may be in any order.
      assertThat(TxnRequest.parseFrom(Arrays.copyOfRange(frame, 9 + 5, frame.length)))
          .isEqualTo(expected);
      assertThat(shape.messageBytes()).isEqualTo(5 + expected.getSerializedSize());
    }
  }

  @Test
  void writesTheSameInParts() {
    byte[] key = bytes(3);
    byte[] value = bytes(20);
    RequestShape shape = RequestShape.put(3, 20);
    byte[] whole = written(shape, key, value);
    byte[] message = Arrays.copyOfRange(whole, 9, whole.length);

    for (int cut = 0; cut <= message.length; cut++) {
      ByteBuf out = Unpooled.buffer();
      // Interleave another request that shares the shape.
      shape.writePart(out, key, value, 0, cut);
      written(shape, bytes(3), bytes(20));
      shape.writePart(out, key, value, cut, message.length - cut);

      assertThat(ByteBufUtil.getBytes(out)).isEqualTo(message);
    }
  }

  @ParameterizedTest
  @CsvSource({"1,0", "3,1000000"})
  void writesAWatchForEachWatcherAsProtobufDoes(int watchers, long revision) {
    byte[] from = bytes(8);
    byte[] end = bytes(9);
    byte[] message =
        WatchRequest.newBuilder()
            .setCreateRequest(
                WatchCreateRequest.newBuilder()
                    .setKey(ByteString.copyFrom(from))
                    .setRangeEnd(ByteString.copyFrom(end))
                    .setStartRevision(revision)
                    // "fragment", which jetcd does not know
                    .setUnknownFields(
                        UnknownFieldSet.newBuilder()
                            .addField(8, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                            .build()))
            .build()
            .toByteArray();
    ByteBuf expected = Unpooled.buffer();
    expected.writeMedium(watchers * (5 + message.length)).writeShort(0).writeInt(7);
    for (int i = 0; i < watchers; i++) {
      expected.writeBytes(Responses.framed(message));
    }

    RequestShape shape = RequestShape.watch(watchers, from, end, revision, false);

    assertThat(written(shape, new byte[0], new byte[0])).isEqualTo(ByteBufUtil.getBytes(expected));
  }

  @ParameterizedTest
  @CsvSource({"1,8,256", "4,1,0", "128,60,127", "3,200,16384"})
  void writesATransactionOfPutsThatProtobufReads(int count, int keyBytes, int valueBytes)
      throws InvalidProtocolBufferException {
    byte[] keys = bytes(count * keyBytes);
    byte[] value = bytes(valueBytes);

    byte[] frame = written(RequestShape.puts(count, keyBytes, valueBytes), keys, value);

    // after the frame header and the gRPC prefix
    TxnRequest txn = TxnRequest.parseFrom(ByteString.copyFrom(frame).substring(9 + 5));
    assertThat(frame).isEqualTo(frame(7, txn));
    assertThat(txn.getCompareCount() + txn.getFailureCount()).isZero();
    List<PutRequest> puts = txn.getSuccessList().stream().map(RequestOp::getRequestPut).toList();
    assertThat(puts).hasSize(count).allMatch(put -> put.getValue().size() == valueBytes);
    assertThat(ByteString.copyFrom(puts.stream().map(PutRequest::getKey).toList()).toByteArray())
        .isEqualTo(keys);
    assertThat(puts.get(count - 1).getValue().toByteArray()).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource({"1,0", "8,8", "57,100", "300,16384"})
  void aPutInATransactionIsItsOnlyOperation(int keyBytes, int valueBytes) {
    byte[] key = bytes(keyBytes);
    byte[] value = bytes(valueBytes);
    PutRequest.Builder put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFrom(key))
            .setValue(ByteString.copyFrom(value));

    assertThat(written(RequestShape.put(keyBytes, valueBytes).inTxn(), key, value))
        .isEqualTo(
            frame(
                7,
                TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                    .build()));
  }

  @ParameterizedTest
  @CsvSource({"0,false", "100,true", "1000,false"})
  void aListInATransactionIsItsOnlyOperation(int limit, boolean serializable) {
    byte[] zero = new byte[1];
    RangeRequest.Builder all =
        RangeRequest.newBuilder()
            .setKey(ByteString.copyFrom(zero))
            .setRangeEnd(ByteString.copyFrom(zero))
            .setLimit(limit)
            .setSerializable(serializable);

    assertThat(written(RequestShape.list(1, zero, limit, serializable).inTxn(), zero, new byte[0]))
        .isEqualTo(
            frame(
                7,
                TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestRange(all))
                    .build()));
  }
}
