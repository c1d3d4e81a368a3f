package org.etcdbench.cli.help;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The parts of a command's help that picocli's annotations have no place for. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Usage {
  /** Command lines of at most 78 characters. They are not wrapped, so that they can be copied. */
  String[] examples();

  /** The names of the options that {@code -h} shows, in that order. */
  String[] commonOptions() default {};

  Exit[] exitCodes() default {};

  /** An exit code, and its meaning for this command. */
  @interface Exit {
    int code();

    String meaning();
  }
}
