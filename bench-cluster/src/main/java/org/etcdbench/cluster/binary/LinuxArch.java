package org.etcdbench.cluster.binary;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The architectures for which etcd publishes Linux binaries. */
public enum LinuxArch {
  AMD64("x86_64", "amd64", 62),
  ARM64("aarch64", "arm64", 183),
  PPC64LE("ppc64le", "ppc64el", 21),
  S390X("s390x", "s390x", 22);

  // offsets and values from elf(5)
  private static final int MAGIC = 0x7f454c46;
  private static final int DATA_ENCODING_AT = 5;
  private static final int LITTLE_ENDIAN = 1;
  private static final int MACHINE_AT = 18;
  private static final int HEADER_BYTES = 20;

  private final String uname;
  private final String debian;
  private final int elfMachine;

  LinuxArch(String uname, String debian, int elfMachine) {
    this.uname = uname;
    this.debian = debian;
    this.elfMachine = elfMachine;
  }

  /** The architecture that {@code uname -m} prints; empty if etcd has no binaries for it. */
  public static Optional<LinuxArch> ofUname(String machine) {
    return Stream.of(values()).filter(arch -> arch.uname.equals(machine)).findFirst();
  }

  /** Returns the architecture name used by Go and in etcd's release files. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  String debian() {
    return debian;
  }

  /** Whether a file is a readable ELF executable for this architecture. */
  public boolean runs(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      ByteBuffer header = ByteBuffer.wrap(in.readNBytes(HEADER_BYTES));
      if (header.limit() < HEADER_BYTES || header.getInt(0) != MAGIC) {
        return false;
      }
      header.order(
          header.get(DATA_ENCODING_AT) == LITTLE_ENDIAN
              ? ByteOrder.LITTLE_ENDIAN
              : ByteOrder.BIG_ENDIAN);
      return header.getShort(MACHINE_AT) == elfMachine;
    } catch (IOException e) {
      return false;
    }
  }
}
