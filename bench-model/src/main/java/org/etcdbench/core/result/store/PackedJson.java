package org.etcdbench.core.result.store;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Gzipped JSON in the {@code run.json} format, for exchange between processes of one version. */
public final class PackedJson {
  private PackedJson() {}

  /** Serializes and compresses a record or plain value. */
  public static byte[] pack(Object value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      RunJson.MAPPER.writeValue(out, value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /**
   * Decompresses and deserializes a value.
   *
   * @throws UncheckedIOException if the bytes do not encode this type
   */
  public static <T> T unpack(byte[] bytes, Class<T> type) {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      return RunJson.MAPPER.readValue(in, type);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
