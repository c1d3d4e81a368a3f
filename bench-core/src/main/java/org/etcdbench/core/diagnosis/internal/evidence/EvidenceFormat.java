package org.etcdbench.core.diagnosis.internal.evidence;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.Reader;
import java.nio.CharBuffer;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import org.etcdbench.core.internal.TextStream;
import org.etcdbench.core.text.TextFile;

/** The formats of evidence, with the patterns by which they are detected. One file may mix them. */
public enum EvidenceFormat {
  ETCDCTL(
      "etcdctl output",
      "^\\s*["
          + EtcdctlTables.BARS
          + "] *(?:ENDPOINT|ID) *["
          + EtcdctlTables.BARS
          + "]"
          + "|^\\s*\\S{1,300}, [0-9a-f]{1,16}, v?\\d\\.\\d"
          + "|^\\s*[0-9a-f]{1,16}, (?:un)?started, "
          + "|^\\s*\\S{1,300} is (?:un)?healthy: "
          + "|^\\s*Failed to get the (?:status|hash) of endpoint "
          + "|^\\s*(?:"
          + EtcdctlOutput.ALARM_LINE
          + "|"
          + EtcdctlOutput.HASH_LINE
          + ")[ \\t\\r]*$"
          // in this case only, because stored results have similar keys
          + "|(?-i:\"(?:Status|HashKV)\"\\s*:\\s*\\{|\"peerURLs\"\\s*:|\"health\"\\s*:\\s*[tf]|\"memberID\"\\s*:|\"alarm\"\\s*:\\s*[12])"),
  METRICS(
      "metrics",
      "^\\s*etcd_(?:server|disk|mvcc|network|debugging|cluster)_\\w{1,100}(?:\\{.*\\})?\\s+[-+\\dN]"),
  FIO(
      "fio output",
      "^\\s*fio-\\d|\"fio version\"|\\): +rw=\\w+, bs=|^\\s*fsync/fdatasync/|99th percentile of fsync is"),
  LOG("log", "\"caller\\\\?\"{1,2}:.{0,200}\"msg\\\\?\"{1,2}:|\\d \\b[CEWNI] \\| \\w+: ");

  /** A format must be recognizable within this many characters. */
  private static final int HEAD_CHARS = 64 << 10;

  private static final int MAX_HEAD_BYTES = 1 << 20;

  private final String noun;

  @SuppressWarnings("ImmutableEnumChecker") // patterns are immutable
  private final Pattern sign;

  EvidenceFormat(String noun, String sign) {
    this.noun = noun;
    this.sign =
        Pattern.compile(
            sign.replace("^\\s*", "^[ \\t>]{0,40}"), Pattern.MULTILINE | Pattern.CASE_INSENSITIVE);
  }

  public String noun() {
    return noun;
  }

  /** Detects the formats at the start of a stream, and leaves the stream at its start. */
  public static Set<EvidenceFormat> in(BufferedInputStream in) throws IOException {
    in.mark(MAX_HEAD_BYTES);
    byte[] bytes = in.readNBytes(MAX_HEAD_BYTES);
    in.reset();
    CharBuffer head = CharBuffer.allocate(HEAD_CHARS);
    try (Reader text = TextStream.open(new ByteArrayInputStream(bytes))) {
      while (head.hasRemaining() && text.read(head) >= 0) {
        // the condition does the reading
      }
    } catch (EOFException | ZipException e) {
      // the reader of the format reports a damaged file
    }
    return in(TextFile.plain(head.flip().toString()));
  }

  static Set<EvidenceFormat> in(String text) {
    Set<EvidenceFormat> found = EnumSet.allOf(EvidenceFormat.class);
    found.removeIf(format -> !format.sign.matcher(text).find());
    return found;
  }
}
