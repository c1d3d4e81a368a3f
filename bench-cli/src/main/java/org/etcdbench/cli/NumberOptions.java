package org.etcdbench.cli;

import java.util.function.Function;
import org.etcdbench.core.util.NumberRange;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts the values of numeric options, with errors that name no Java type. */
final class NumberOptions {
  private static final String WHOLE = "a whole number";
  private static final String ANY = "a number";

  private NumberOptions() {}

  static CommandLine register(CommandLine commands) {
    return commands
        .registerConverter(Integer.class, converter(Integer::valueOf, WHOLE))
        .registerConverter(int.class, converter(Integer::valueOf, WHOLE))
        .registerConverter(Long.class, converter(Long::valueOf, WHOLE))
        .registerConverter(long.class, converter(Long::valueOf, WHOLE))
        .registerConverter(Double.class, converter(Double::valueOf, ANY))
        .registerConverter(double.class, converter(Double::valueOf, ANY));
  }

  private static <T> ITypeConverter<T> converter(Function<String, T> parser, String kind) {
    return text -> {
      try {
        return parser.apply(text);
      } catch (NumberFormatException e) {
        throw new TypeConversionException("'" + text + "' " + problem(text, kind));
      }
    };
  }

  /** A comma is never guessed at, because it can also separate decimals or the items of a list. */
  private static String problem(String text, String kind) {
    if (text.matches("[+-]?\\d+")) {
      return "is out of range";
    }
    if (NumberRange.of(text).isPresent()) {
      return "is a range; specify one number";
    }
    boolean decorated = text.matches("\\d.*") && !text.matches("[\\d.]+");
    return decorated ? "must be " + kind + " without commas or a unit" : "is not " + kind;
  }
}
