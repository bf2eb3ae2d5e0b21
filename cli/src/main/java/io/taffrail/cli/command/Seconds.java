package io.taffrail.cli.command;

import io.taffrail.plan.PlanException;
import io.taffrail.plan.Times;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts an option that is a number of seconds or a duration with a unit. */
public final class Seconds implements ITypeConverter<Long> {

    @Override
    public Long convert(String text) {
        try {
            return text.matches("-?\\d{1,18}")
                    ? Long.parseLong(text)
                    : Math.ceilDiv(Times.durationMs(text), 1_000);
        } catch (PlanException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
