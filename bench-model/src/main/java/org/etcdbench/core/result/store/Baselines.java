package org.etcdbench.core.result.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.LogicalType;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Named baseline results, stored in {@code baselines.json} in the results folder. Each name maps to
 * one result or a list: {@code {"nightly": "20260131T120000Z-quick"}}. The same file lists the
 * results whose loss was accepted.
 */
public final class Baselines {
  public static final String FILE = "baselines.json";

  /** The key of the accepted results' IDs. It is not a valid name, so no pin can replace it. */
  private static final String ACCEPTED = "@accepted";

  /** Lock file for updates. It is never read or deleted. */
  private static final String LOCK = FILE + ".lock";

  /** File locks are per process, so threads need a separate lock. */
  private static final Object IN_PROCESS = new Object();

  private static final String EXPECTED =
      "must be a JSON object that maps baseline names to result directories; correct it, or delete"
          + " it and repeat gate --pin and gate --accept";
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,62}");
  private static final TypeReference<Map<String, List<String>>> FORM = new TypeReference<>() {};

  /** A single result is stored as a plain string, which all versions can read. */
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
          // another program's file of this name must not be rewritten with its numbers as strings
          .withCoercionConfig(
              LogicalType.Textual,
              text ->
                  text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private static final ObjectWriter WRITER =
      JSON.writerWithDefaultPrettyPrinter()
          .with(SerializationFeature.WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED);

  private final Path folder;

  public Baselines(Path folder) {
    this.folder = folder;
  }

  /** Returns whether the text is a valid name: letters, digits, '_', '.' and '-'. */
  public static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }

  /**
   * Returns the directories of a baseline's results; empty if the name is unknown.
   *
   * @throws IOException if the baselines file is unreadable or malformed
   */
  public List<Path> findAll(String name) throws IOException {
    return read().getOrDefault(name, List.of()).stream().map(folder::resolve).toList();
  }

  /**
   * Sets a baseline to several results, replacing any previous value. Safe across processes.
   *
   * @param name see {@link #isName}
   * @param results the names of results' directories in the folder, at least one
   * @throws IOException if the file cannot be read or written
   */
  public void pin(String name, List<String> results) throws IOException {
    if (!isName(name)) {
      throw new IllegalArgumentException(
          "a baseline name must contain only letters, digits, '_', '.' and '-', got: '"
              + name
              + "'");
    }
    update(all -> all.put(name, results));
  }

  /**
   * Returns the IDs of the results whose level was accepted as the baseline of later results.
   *
   * @throws IOException if the baselines file is unreadable or malformed
   */
  public Set<String> accepted() throws IOException {
    return Set.copyOf(read().getOrDefault(ACCEPTED, List.of()));
  }

  /**
   * Adds a result's ID to the accepted ones. Safe across processes.
   *
   * @throws IOException if the file cannot be read or written
   */
  public void accept(String id) throws IOException {
    update(
        all ->
            all.merge(
                ACCEPTED,
                List.of(id),
                (known, added) ->
                    Stream.concat(known.stream(), added.stream()).distinct().toList()));
  }

  private void update(Consumer<Map<String, List<String>>> change) throws IOException {
    synchronized (IN_PROCESS) {
      try (FileChannel channel = openLock();
          FileLock held = channel.lock()) {
        Map<String, List<String>> all = read();
        change.accept(all);
        AtomicFile.replace(folder.resolve(FILE), WRITER.writeValueAsBytes(all));
        held.release();
      }
    }
  }

  private FileChannel openLock() throws IOException {
    Path file = folder.resolve(LOCK);
    try {
      return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw IoErrors.describe("write", file, e);
    }
  }

  private Map<String, List<String>> read() throws IOException {
    Path file = folder.resolve(FILE);
    Map<String, List<String>> read;
    try {
      read = JSON.readValue(Files.readAllBytes(file), FORM);
    } catch (NoSuchFileException e) {
      return new TreeMap<>();
    } catch (JsonProcessingException e) {
      throw new ResultFormatException(file, EXPECTED, e);
    } catch (IOException e) {
      throw IoErrors.describe("read", file, e);
    }
    if (read == null || !read.values().stream().allMatch(Baselines::isNames)) {
      throw new ResultFormatException(file, EXPECTED);
    }
    return new TreeMap<>(read);
  }

  /** JSON allows {@code null} and NUL characters, which no path has. */
  private static boolean isNames(@Nullable List<String> names) {
    return names != null
        && names.stream().allMatch(name -> name != null && !name.isEmpty() && !name.contains("\0"));
  }
}
