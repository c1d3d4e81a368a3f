package org.etcdbench.cli.console;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** The files that a command reads in turn, of which {@code -} is standard input. */
public record InputFiles(List<Path> paths) {
  public static final Path STDIN = Path.of("-");

  /** Reads one input. */
  public interface Reader<E extends Exception> {
    void read(String name, InputStream in) throws IOException, E;
  }

  /** Reads an input that is not a stream, such as a directory. */
  public interface PathReader<E extends Exception> {
    /** Returns false for an input that should be read as a stream. */
    boolean read(String name, Path path) throws IOException, E;
  }

  /** Validates all paths before any is read, because reading may take minutes. */
  public void check(@Nullable Path... outputs) throws IOException {
    Set<Path> seen = new HashSet<>();
    for (Path file : paths) {
      if (isDirectory(file)) {
        throw new UsageException(
            file + ": is a directory; pass the files in it, as in " + file.resolve("*.log"));
      }
      if (!seen.add(identity(file))) {
        throw new UsageException(file + ": is given twice, so its events would count twice");
      }
    }
    checkExisting(outputs);
  }

  /** Like {@link #check}, for a command that takes directories and repeated files. */
  public void checkExisting(@Nullable Path... outputs) throws IOException {
    Set<Path> seen = new HashSet<>();
    for (Path file : paths) {
      if (!file.equals(STDIN) && !Files.exists(file)) {
        throw new UsageException(file + ": No such file or directory");
      }
      seen.add(identity(file));
    }
    for (Path output : outputs) {
      if (output != null && !seen.add(identity(output))) {
        throw new UsageException(
            output + ": would overwrite an input or another output; choose another name");
      }
    }
  }

  private static boolean isDirectory(Path file) {
    return !file.equals(STDIN) && Files.isDirectory(file);
  }

  private static Path identity(Path file) throws IOException {
    return Files.isRegularFile(file) ? file.toRealPath() : file.toAbsolutePath().normalize();
  }

  public <E extends Exception> void readEach(CommandSpec command, Screen screen, Reader<E> reader)
      throws E {
    readEach(command, screen, reader, (name, path) -> false);
  }

  /** Reads each input once, as a stream unless {@code byPath} takes it. */
  public <E extends Exception> void readEach(
      CommandSpec command, Screen screen, Reader<E> reader, PathReader<E> byPath) throws E {
    Multiset<String> fileNames = HashMultiset.create();
    paths.stream().distinct().forEach(file -> fileNames.add(String.valueOf(file.getFileName())));
    Set<Path> seen = new HashSet<>();
    for (Path file : paths) {
      try {
        if (!seen.add(identity(file))) {
          continue;
        }
        if (!file.equals(STDIN) && byPath.read(name(file, fileNames), file)) {
          continue;
        }
        if (file.equals(STDIN)) {
          if (screen.live() != null) {
            Messages.of(command)
                .progress("Reading standard input. If you paste lines, end them with Ctrl-D.");
          }
          reader.read("stdin", System.in);
          continue;
        }
        // Files.newInputStream seeks, which fails on the pipe of a process substitution
        try (InputStream in = new FileInputStream(file.toFile())) {
          reader.read(name(file, fileNames), in);
        }
      } catch (IOException e) {
        throw new UsageException(file + ": cannot be read: " + e.getMessage());
      }
    }
  }

  /** The file's name, or its path if it is a pipe or another input has the same name. */
  private static String name(Path file, Multiset<String> fileNames) {
    boolean unique = fileNames.count(String.valueOf(file.getFileName())) == 1;
    boolean stored = Files.isRegularFile(file) || (isDirectory(file) && file.getFileName() != null);
    return String.valueOf(unique && stored ? file.getFileName() : file);
  }
}
