package org.etcdbench.imports;

import java.math.BigDecimal;
import org.etcdbench.imports.Numeral.Form;

/**
 * Infers a table's decimal and thousands separators from its unambiguous numbers, and rejects
 * numbers that remain ambiguous. Not thread-safe.
 */
final class NumberSeparators {
  /** Semicolon-separated files usually have decimal commas. */
  private final boolean semicolons;

  /** In tab-separated files, a comma may be either kind of separator. */
  private final boolean tabs;

  private boolean points;
  private boolean commas;
  private boolean thousandsByPoint;
  private boolean thousandsByComma;
  private boolean threeDecimals;

  NumberSeparators(char separator) {
    semicolons = separator == ';';
    tabs = separator == '\t';
  }

  /** The quantity that a number represents. */
  enum Kind {
    /** Cluster sizes, which have no thousands. */
    MEMBERS,
    COUNT,
    RATE,
    LATENCY
  }

  /** Records a number as evidence of the table's separators. */
  void learn(Numeral number, Kind kind) {
    Form form = number.form();
    boolean whole = kind == Kind.COUNT || kind == Kind.MEMBERS;
    points |= form == Form.POINT;
    commas |= form == Form.COMMA;
    if (form == Form.POINT_OR_THOUSANDS && kind == Kind.MEMBERS) {
      points = true;
      threeDecimals = true;
    }
    threeDecimals |= whole && form == Form.POINT && number.digits().endsWith(".000");
    thousandsByPoint |= kind == Kind.COUNT && form == Form.POINT_OR_THOUSANDS;
    thousandsByComma |= whole && form == Form.COMMA_OR_THOUSANDS;
  }

  /**
   * Returns the number's value.
   *
   * @throws IllegalArgumentException if its separator is ambiguous
   */
  BigDecimal read(Numeral number, Kind kind) {
    return number.value(pointIsDecimal(number, kind) ? '.' : ',');
  }

  private boolean pointIsDecimal(Numeral number, Kind kind) {
    return switch (number.form()) {
      case WHOLE, POINT -> true;
      case COMMA -> {
        if (points) {
          throw new IllegalArgumentException(
              "must use a decimal point, like 31.9, to match the other numbers in the table, got: '"
                  + number.digits()
                  + "'");
        }
        yield false;
      }
      case POINT_OR_THOUSANDS -> pointIsDecimalOfTwo(number, kind);
      case COMMA_OR_THOUSANDS -> commaSeparatesThousands(number, kind);
    };
  }

  private boolean pointIsDecimalOfTwo(Numeral number, Kind kind) {
    boolean whole = kind == Kind.COUNT;
    if (points && !(whole && !threeDecimals)) {
      return true;
    }
    if (!points && (commas || (thousandsByPoint && !thousandsByComma && kind != Kind.LATENCY))) {
      return false;
    }
    if (points || thousandsByPoint || semicolons) {
      throw ambiguous("a point", number);
    }
    return true;
  }

  private boolean commaSeparatesThousands(Numeral number, Kind kind) {
    if (points || (thousandsByComma && !commas)) {
      return true;
    }
    if (commas && kind != Kind.COUNT) {
      return false;
    }
    if (commas || semicolons || tabs || kind == Kind.LATENCY) {
      throw ambiguous("a comma", number);
    }
    return true;
  }

  private static IllegalArgumentException ambiguous(String sign, Numeral number) {
    String digits = number.digits();
    return new IllegalArgumentException(
        sign
            + " could be a decimal separator or a thousands separator here; write "
            + digits.replaceAll("[.,]", "")
            + " or "
            + digits.replace(',', '.')
            + "0, got: '"
            + digits
            + "'");
  }
}
