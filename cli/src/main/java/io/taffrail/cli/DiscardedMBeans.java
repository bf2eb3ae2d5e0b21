package io.taffrail.cli;

import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerDelegate;
import org.jspecify.annotations.Nullable;

/**
 * A JMX server that registers nothing. Kafka's clients always start the platform's server, which
 * takes a fifth of a short command's time. A JMX agent in the JVM's options starts before the
 * command, and so has the real server.
 */
public final class DiscardedMBeans extends MBeanServerBuilder {

    static void install() {
        System.setProperty("javax.management.builder.initial", DiscardedMBeans.class.getName());
        // Its remaining cost overlaps the parsing of the arguments.
        Thread.ofPlatform().daemon().start(ManagementFactory::getPlatformMBeanServer);
    }

    @Override
    public MBeanServer newMBeanServer(
            @Nullable String domain, @Nullable MBeanServer outer, MBeanServerDelegate delegate) {
        return (MBeanServer)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {MBeanServer.class},
                        (_, method, _) -> method.getReturnType() == boolean.class ? false : null);
    }
}
