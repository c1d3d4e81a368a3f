package org.etcdbench.core.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
  private static final String TEXT = "节点数: 5\nlatency: 3 µs\n";
  private static final int ENOUGH = 1 << 16;

  @TempDir Path directory;

  private Path file(byte[] bytes) throws IOException {
    return Files.write(directory.resolve("file"), bytes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void readsEachEncodingThatBeginsWithItsMark(String encoding) throws IOException {
    byte[] bytes = ("\ufeff" + TEXT).getBytes(Charset.forName(encoding));

    assertThat(TextFile.read(file(bytes), ENOUGH)).isEqualTo(TEXT);
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-16LE, without a byte order mark",
    "UTF-16BE, without a byte order mark",
    "UTF-32LE, without a byte order mark",
    "UTF-32BE, without a byte order mark",
    "X-UTF-32LE-BOM, is UTF-32 text",
    "X-UTF-32BE-BOM, is UTF-32 text"
  })
  void refusesOtherEncodingsInFilesAndStreams(String encoding, String cause) throws IOException {
    byte[] bytes = TEXT.getBytes(Charset.forName(encoding));
    Path file = file(bytes);

    assertThatThrownBy(() -> TextFile.read(file, ENOUGH)).hasMessageContaining(cause);
    assertThatThrownBy(() -> TextFile.open(file, ENOUGH)).hasMessageContaining(cause);
    assertThatThrownBy(() -> TextStream.open(new ByteArrayInputStream(bytes)))
        .hasMessageContaining(cause);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r\n", "\r", "\n"})
  void readsTheLineEndsOfEachSystem(String end) throws IOException {
    byte[] bytes = ("a" + end + "b" + end).getBytes(StandardCharsets.UTF_8);

    assertThat(TextFile.read(file(bytes), ENOUGH)).isEqualTo("a\nb\n");
  }

  @Test
  void keepsCarriageReturnsWithinALine() {
    assertThat(TextFile.plain("1 %\r2 %\r\nend")).isEqualTo("1 %\r2 %\nend");
  }

  @Test
  void normalizesUnicodeSpacesExceptInSecrets() throws IOException {
    Path file = file("a:\u00a0b\u3000c\u200b".getBytes(StandardCharsets.UTF_8));

    assertThat(TextFile.read(file, ENOUGH)).isEqualTo("a: b c");
    assertThat(TextFile.verbatim(file, ENOUGH)).isEqualTo("a:\u00a0b\u3000c\u200b");
  }

  @Test
  void namesTheLineThatIsInAnotherEncoding() throws IOException {
    Path file = file("a\n节点数\n".getBytes(Charset.forName("GBK")));

    assertThatThrownBy(() -> TextFile.read(file, ENOUGH))
        .isInstanceOf(NoTextException.class)
        .hasMessage(
            "is not UTF-8 text: line 2 contains a character in a different encoding; save it as UTF-8");
  }

  @ParameterizedTest
  @CsvSource({
    "504b0304140006, is a workbook or another ZIP archive",
    "1f8b0800, is compressed",
    "255044462d312e37, is a PDF",
    "d0cf11e0a1b11ae1, is a legacy Microsoft Office document",
    "610062006300, contains NUL bytes",
  })
  void identifiesBinaryFiles(String hex, String what) throws IOException {
    Path file = file(HexFormat.of().parseHex(hex));

    assertThatThrownBy(() -> TextFile.read(file, ENOUGH)).hasMessageStartingWith(what);
  }

  @Test
  void enforcesTheSizeLimit() throws IOException {
    Path file = file(new byte[ENOUGH + 1]);

    assertThatThrownBy(() -> TextFile.read(file, ENOUGH))
        .hasMessage("is larger than the limit of 64 KiB");
  }
}
