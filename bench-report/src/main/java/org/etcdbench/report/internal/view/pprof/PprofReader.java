package org.etcdbench.report.internal.view.pprof;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnknownFieldSet;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/** Parses a gzip-compressed Go profile. The field numbers are those of pprof's profile.proto. */
final class PprofReader {

  private PprofReader() {}

  /** Returns the call stacks with their values of one sample type, such as {@code cpu}. */
  static List<Shares.Stack> read(Path file, String sampleType) throws IOException {
    try (InputStream raw = Files.newInputStream(file);
        InputStream in = new GZIPInputStream(raw)) {
      return stacks(UnknownFieldSet.parseFrom(in), sampleType);
    } catch (IOException e) {
      String reason = e instanceof EOFException ? "it is truncated" : e.getMessage();
      throw new IOException(file + " is not a readable Go profile: " + reason, e);
    }
  }

  private static List<Shares.Stack> stacks(UnknownFieldSet profile, String sampleType)
      throws IOException {
    List<ByteString> strings = profile.getField(6).getLengthDelimitedList();
    List<String> types = new ArrayList<>();
    for (UnknownFieldSet type : messages(profile, 1)) {
      types.add(at(strings, number(type, 1)).toStringUtf8());
    }
    long period = number(profile, 12);
    if (!types.contains(sampleType) || period <= 0) {
      throw new IOException("it has no " + sampleType + " samples");
    }
    Map<Long, List<String>> locations = functionsByLocation(profile, strings);
    List<Shares.Stack> stacks = new ArrayList<>();
    for (UnknownFieldSet sample : messages(profile, 2)) {
      Set<String> functions = new HashSet<>();
      for (long id : numbers(sample, 1)) {
        functions.addAll(locations.getOrDefault(id, List.of()));
      }
      double value = at(numbers(sample, 2), types.indexOf(sampleType));
      stacks.add(new Shares.Stack(functions, value / period));
    }
    return stacks;
  }

  /** A location has several functions if calls were inlined. */
  private static Map<Long, List<String>> functionsByLocation(
      UnknownFieldSet profile, List<ByteString> strings) throws IOException {
    Map<Long, String> names = new HashMap<>();
    for (UnknownFieldSet function : messages(profile, 5)) {
      names.put(number(function, 1), at(strings, number(function, 2)).toStringUtf8());
    }
    Map<Long, List<String>> locations = new HashMap<>();
    for (UnknownFieldSet location : messages(profile, 4)) {
      locations.put(
          number(location, 1),
          messages(location, 4).stream()
              .map(line -> names.getOrDefault(number(line, 1), "<unknown>"))
              .toList());
    }
    return locations;
  }

  private static <T> T at(List<T> table, long index) throws IOException {
    if (index < 0 || index >= table.size()) {
      throw new IOException("index " + index + " is out of range");
    }
    return table.get((int) index);
  }

  private static List<UnknownFieldSet> messages(UnknownFieldSet in, int field) throws IOException {
    List<UnknownFieldSet> messages = new ArrayList<>();
    for (ByteString bytes : in.getField(field).getLengthDelimitedList()) {
      messages.add(UnknownFieldSet.parseFrom(bytes));
    }
    return messages;
  }

  /** Protobuf omits a field whose value is 0. */
  private static long number(UnknownFieldSet message, int field) {
    return message.getField(field).getVarintList().stream().findFirst().orElse(0L);
  }

  /** Go packs a repeated field only if it has more than two values. */
  private static List<Long> numbers(UnknownFieldSet message, int field) throws IOException {
    List<Long> values = new ArrayList<>(message.getField(field).getVarintList());
    for (ByteString packed : message.getField(field).getLengthDelimitedList()) {
      CodedInputStream in = packed.newCodedInput();
      while (!in.isAtEnd()) {
        values.add(in.readInt64());
      }
    }
    return values;
  }
}
