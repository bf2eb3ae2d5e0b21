package io.taffrail.service.start;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.taffrail.kernel.runtime.OwnProcess;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Inspects every exception that is logged, at any level. Tomcat, Netty, Spring and Ratis catch
 * whatever a request or task throws, log it and continue, even for an {@code OutOfMemoryError}.
 */
final class LoggedErrors extends TurboFilter {

    /** Call this after logging is initialized, because initialization removes existing filters. */
    static void watch() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
            logging.addTurboFilter(new LoggedErrors());
        }
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            @Nullable Object @Nullable [] parameters,
            @Nullable Throwable failure) {
        if (failure != null) {
            OwnProcess.exitIfOutOfMemory(failure);
        } else if (parameters != null
                && parameters.length > 0
                && parameters[parameters.length - 1] instanceof Throwable last) {
            OwnProcess.exitIfOutOfMemory(last);
        }
        return FilterReply.NEUTRAL;
    }
}
