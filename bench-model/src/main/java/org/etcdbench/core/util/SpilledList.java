package org.etcdbench.core.util;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * An immutable list whose elements are in a {@link SpillFile}, in blocks. Reading it in order reads
 * each block once. Thread-safe.
 */
public final class SpilledList<T> extends AbstractList<T> implements RandomAccess {
  /** Each list keeps up to two blocks in the heap, and a mix has a hundred lists. */
  private static final int BLOCK_SIZE = 16;

  private final SpillFile file;
  private final Codec<T> codec;
  private final List<Block> blocks;

  /** The elements after the blocks. */
  private final List<T> rest;

  private int cachedBlock;
  private List<T> cached = List.of();

  /** Converts elements to bytes and back, without loss. */
  public interface Codec<T> {
    void write(T element, DataOutput to) throws IOException;

    T read(DataInput from) throws IOException;
  }

  private record Block(long offset, int length) {}

  private SpilledList(Builder<T> builder) {
    this.file = builder.file;
    this.codec = builder.codec;
    this.blocks = List.copyOf(builder.blocks);
    this.rest = List.copyOf(builder.rest);
  }

  /** Like {@link List#copyOf}, but leaves a spilled list in its file. */
  public static <T> List<T> copyOf(List<T> list) {
    return list instanceof SpilledList<T> ? list : List.copyOf(list);
  }

  /** Collects elements that derive from the sources, and spills them if a source is spilled. */
  public static <T> List<T> derive(Iterator<T> elements, List<List<T>> sources) {
    for (List<T> source : sources) {
      if (source instanceof SpilledList<T> spilled) {
        Builder<T> builder = new Builder<>(spilled.file, spilled.codec);
        elements.forEachRemaining(builder::add);
        return builder.build();
      }
    }
    return ImmutableList.copyOf(elements);
  }

  @Override
  public int size() {
    return blocks.size() * BLOCK_SIZE + rest.size();
  }

  @Override
  public synchronized T get(int index) {
    int block = Objects.checkIndex(index, size()) / BLOCK_SIZE;
    if (block >= blocks.size()) {
      return rest.get(index - blocks.size() * BLOCK_SIZE);
    }
    if (cached.isEmpty() || cachedBlock != block) {
      cached = read(blocks.get(block));
      cachedBlock = block;
    }
    return cached.get(index % BLOCK_SIZE);
  }

  private List<T> read(Block block) {
    try {
      DataInput bytes = ByteStreams.newDataInput(file.read(block.offset(), block.length()));
      List<T> elements = new ArrayList<>(BLOCK_SIZE);
      while (elements.size() < BLOCK_SIZE) {
        elements.add(codec.read(bytes));
      }
      return elements;
    } catch (IOException e) {
      throw new UncheckedIOException(
          new IOException("cannot read the measurements back from disk: " + e.getMessage(), e));
    }
  }

  /** Writes elements to the file as they are added. Not thread-safe. */
  public static final class Builder<T> {
    private final SpillFile file;
    private final Codec<T> codec;
    private final List<Block> blocks = new ArrayList<>();
    private final List<T> rest = new ArrayList<>();

    public Builder(SpillFile file, Codec<T> codec) {
      this.file = file;
      this.codec = codec;
    }

    /** Adds an element. While the file cannot be written, the elements stay in the heap. */
    public void add(T element) {
      rest.add(element);
      if (rest.size() % BLOCK_SIZE == 0) {
        spill();
      }
    }

    private void spill() {
      int written = 0;
      try {
        for (List<T> block : Lists.partition(rest, BLOCK_SIZE)) {
          ByteArrayDataOutput output = ByteStreams.newDataOutput();
          for (T element : block) {
            codec.write(element, output);
          }
          byte[] bytes = output.toByteArray();
          blocks.add(new Block(file.append(bytes), bytes.length));
          written += BLOCK_SIZE;
        }
      } catch (IOException e) {
        // Nothing is lost, and the result's own files report a full disk.
      } finally {
        rest.subList(0, written).clear();
      }
    }

    /** The elements so far. */
    public List<T> build() {
      return blocks.isEmpty() ? List.copyOf(rest) : new SpilledList<>(this);
    }
  }
}
