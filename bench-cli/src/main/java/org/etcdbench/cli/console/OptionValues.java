package org.etcdbench.cli.console;

import java.util.Optional;
import org.etcdbench.core.scenario.Quantities;
import org.etcdbench.core.util.NumberRange;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the kinds of value that several options share. */
public final class OptionValues {
  private OptionValues() {}

  /**
   * Parses a size in the units of a profile.
   *
   * @throws IllegalArgumentException if the text is not a size
   */
  public static long bytes(String text) {
    long bytes = Quantities.bytes(text).orElse(-1);
    if (bytes < 0) {
      throw new IllegalArgumentException(
          "must be a number of bytes like 256, 64KiB, 512MiB, 2GiB or 2GB, got: '" + text + "'");
    }
    return bytes;
  }

  /** Converts one item of a list of cluster sizes. */
  public static final class ClusterSize implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      try {
        return Integer.valueOf(text);
      } catch (NumberFormatException e) {
        Optional<NumberRange> range = NumberRange.of(text);
        throw new TypeConversionException(
            "'"
                + text
                + (range.isPresent() ? "' is a range" : "' is not a cluster size")
                + "; list the sizes with commas, such as "
                + range.map(NumberRange::asClusterSizes).orElse("3,5,7"));
      }
    }
  }
}
