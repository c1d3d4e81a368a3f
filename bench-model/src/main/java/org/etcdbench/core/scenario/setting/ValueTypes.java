package org.etcdbench.core.scenario.setting;

import com.google.common.collect.Range;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.setting.ValueType.Syntax;
import org.etcdbench.core.util.Require;

/** The types of value that several settings have. */
final class ValueTypes {
  static final ValueType<Boolean> FLAG = Syntax.FLAG.parsedBy(Values::flag);
  static final ValueType<String> TEXT = Syntax.TEXT.parsedBy((name, text) -> text);
  static final ValueType<Duration> DURATION =
      Syntax.DURATION.parsedBy(Values::duration).formattedBy(Durations::format);

  /** The value of a map is the key of one of its entries, so that each can be used or not. */
  static final ValueType<String> MAP = Syntax.MAP.parsedBy((name, text) -> name);

  static final ValueType<String> CUSTOM_MAP = Syntax.CUSTOM.parsedBy(MAP.parser());

  static final ValueType<String> PHASE_NAME = name("the name of a phase");
  static final ValueType<Double> REQUEST_RATE =
      Syntax.NUMBER
          .parsedBy(Values::decimal)
          .checkedBy(Rate.Constant::new)
          .formattedBy(perSec -> BigDecimal.valueOf(perSec).stripTrailingZeros().toPlainString());
  static final ValueType<Consistency> READ_CONSISTENCY =
      oneOf(Consistency.class, Consistency::label);
  static final ValueType<KeyOrder> ORDER = oneOf(KeyOrder.class, KeyOrder::label);
  static final ValueType<Integer> LIST_LIMIT = atLeast(1).checkedBy(ValueSize.NONE::checkList);
  static final ValueType<Integer> KEY_BYTES =
      Syntax.SIZE
          .parsedBy(Values::bytes)
          .checkedBy(size -> ValueSize.NONE.data(size, 1, KeyOrder.SEQUENTIAL, 1));
  static final ValueType<ValueSize> VALUE_BYTES = Syntax.SIZE.parsedBy(ValueSize::parse);

  private ValueTypes() {}

  /** Both bounds are inclusive. */
  static ValueType<Integer> count(int min, int max) {
    return counted(
        Range.closed((long) min, (long) max),
        (name, value) -> Require.inRange(name, value, min, max));
  }

  static ValueType<Integer> atLeast(long min) {
    return counted(Range.atLeast(min), (name, value) -> Require.atLeast(name, value, min));
  }

  private static ValueType<Integer> counted(Range<Long> range, ObjIntConsumer<String> check) {
    ValueParser<Integer> parser =
        (name, text) -> {
          int value = Values.count(name, text);
          check.accept(name, value);
          return value;
        };
    return new ValueType<>(Syntax.COUNT, range, List.of(), parser, String::valueOf);
  }

  static <E extends Enum<E>> ValueType<E> oneOf(Class<E> type, Function<E, String> label) {
    return oneOf(List.of(type.getEnumConstants()), label);
  }

  static <E> ValueType<E> oneOf(List<E> allowed, Function<E, String> label) {
    List<String> labels = allowed.stream().map(label).toList();
    ValueParser<E> parser = (name, text) -> allowed.get(Values.indexIn(labels, name, text));
    return new ValueType<>(Syntax.KEYWORD, Range.all(), labels, parser, label);
  }

  /** Also accepts {@code none}, so that a list can include the absence. */
  static <T> ValueType<Optional<T>> orNone(ValueType<T> type) {
    ValueParser<T> advising =
        (name, text) -> {
          try {
            return type.parser().parse(name, text);
          } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                e.getMessage() + "; to turn it off, write " + Setting.NONE, e);
          }
        };
    return type.parsedBy(advising).formattedBy(type.format()).or(Setting.NONE);
  }

  static ValueType<String> name(String meaning) {
    return Syntax.NAME.parsedBy(Values.text(Call.NAME, meaning));
  }

  static ValueType<String> notBlank(String meaning) {
    return Syntax.TEXT.parsedBy(Values.text(Pattern.compile("\\S.*"), meaning));
  }
}
