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
 * Sees every error that is logged, at whatever level. Tomcat, Netty, Spring and Ratis catch what a
 * request or a task throws, log it and go on, also when it says that memory is used up.
 */
final class LoggedErrors extends TurboFilter {

    /** To be called when the logging is set up, which takes out the filters that are there. */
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
            OwnProcess.endIfOutOfMemory(failure);
        } else if (parameters != null
                && parameters.length > 0
                && parameters[parameters.length - 1] instanceof Throwable last) {
            OwnProcess.endIfOutOfMemory(last);
        }
        return FilterReply.NEUTRAL;
    }
}
