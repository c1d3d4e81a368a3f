package org.etcdbench.cluster.binary;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An etcd server binary with a known version.
 *
 * @param path the absolute path of the executable
 * @param version the full version, such as {@code 3.5.16}
 * @param origin a phrase that can follow "etcd 3.5.16, "
 * @param notice explains a fallback to another version; null if there was none
 */
public record EtcdBinary(Path path, String version, String origin, @Nullable String notice) {
  private static final Pattern ALWAYS_SYNCS = Pattern.compile("3\\.[0-3]\\..*|3\\.4\\.\\d");

  public EtcdBinary {
    Objects.requireNonNull(path, "path is null");
    if (!path.isAbsolute()) {
      throw new IllegalArgumentException("path must be absolute, got: '" + path + "'");
    }
    if (EtcdVersion.parse(version).isEmpty()) {
      throw new IllegalArgumentException(
          "version must be a full version like 3.5.16, got: '" + version + "'");
    }
    if (origin.isBlank()) {
      throw new IllegalArgumentException("origin must not be blank");
    }
  }

  /** The file's SHA-256 checksum; empty if it is executable without being readable. */
  public Optional<String> sha256() {
    try {
      return Optional.of(MoreFiles.asByteSource(path).hash(Hashing.sha256()).toString());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Whether this release is too old to have {@code --unsafe-no-fsync}. */
  public boolean alwaysSyncs() {
    return ALWAYS_SYNCS.matcher(version).matches();
  }
}
