package org.etcdbench.core.load.record;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MemberLatency;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.util.SpilledList;

/** Writes a second to a temporary file, which only this process reads. */
final class IntervalCodec implements SpilledList.Codec<IntervalRecording> {
  private static final List<Outcome> OUTCOMES = List.of(Outcome.values());

  @Override
  public void write(IntervalRecording interval, DataOutput to) throws IOException {
    to.writeLong(interval.second());
    to.writeByte(OUTCOMES.indexOf(interval.outcome()));
    write(interval.response(), to);
    write(interval.service(), to);
    write(interval.startDelay(), to);
    List<Long> okByTenth = interval.okByTenth();
    to.writeBoolean(okByTenth != null);
    for (long count : Objects.requireNonNullElse(okByTenth, List.<Long>of())) {
      to.writeLong(count);
    }
    to.writeInt(interval.okByMember().size());
    for (Map.Entry<String, MemberLatency> member : interval.okByMember().entrySet()) {
      to.writeUTF(member.getKey());
      to.writeLong(member.getValue().count());
      to.writeLong(member.getValue().sumNs());
    }
  }

  private static void write(Latency latency, DataOutput to) throws IOException {
    to.writeLong(latency.count());
    to.writeLong(latency.sumNs());
    to.writeLong(latency.minNs());
    to.writeLong(latency.maxNs());
    byte[] histogram = latency.histogram().getBytes(StandardCharsets.US_ASCII);
    to.writeInt(histogram.length);
    to.write(histogram);
  }

  @Override
  public IntervalRecording read(DataInput from) throws IOException {
    return new IntervalRecording(
        from.readLong(),
        OUTCOMES.get(from.readByte()),
        latency(from),
        latency(from),
        latency(from),
        from.readBoolean() ? okByTenth(from) : null,
        okByMember(from));
  }

  private static Latency latency(DataInput from) throws IOException {
    return new Latency(
        from.readLong(), from.readLong(), from.readLong(), from.readLong(), histogram(from));
  }

  private static String histogram(DataInput from) throws IOException {
    byte[] histogram = new byte[from.readInt()];
    from.readFully(histogram);
    return new String(histogram, StandardCharsets.US_ASCII);
  }

  private static List<Long> okByTenth(DataInput from) throws IOException {
    List<Long> counts = new ArrayList<>();
    while (counts.size() < IntervalRecording.TENTHS) {
      counts.add(from.readLong());
    }
    return counts;
  }

  private static Map<String, MemberLatency> okByMember(DataInput from) throws IOException {
    Map<String, MemberLatency> members = new HashMap<>();
    for (int left = from.readInt(); left > 0; left--) {
      members.put(from.readUTF(), new MemberLatency(from.readLong(), from.readLong()));
    }
    return members;
  }
}
