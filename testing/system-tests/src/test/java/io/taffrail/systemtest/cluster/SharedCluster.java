package io.taffrail.systemtest.cluster;

import io.taffrail.standalone.TemporaryDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives every class that takes a {@link LocalCluster} the same cluster of three controllers, three
 * brokers and two gateways, because eight processes are slow to start. Each test starts with all of
 * them running, and must use its own topic and group names.
 */
public final class SharedCluster implements ParameterResolver, BeforeEachCallback {

    private record Started(TemporaryDirectory directory, LocalCluster cluster)
            implements AutoCloseable {

        static Started start() {
            try {
                var directory = TemporaryDirectory.create("taffrail-cluster-");
                return new Started(directory, LocalCluster.up(directory.path()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() throws IOException {
            cluster.close();
            directory.close();
        }
    }

    /** Runs the cluster's users last, so that its idle processes do not slow other tests. */
    public static final class UsersLast implements ClassOrderer {
        @Override
        public void orderClasses(ClassOrdererContext context) {
            context.getClassDescriptors().sort(Comparator.comparing(UsersLast::isUser));
        }

        private static boolean isUser(ClassDescriptor test) {
            return test.findRepeatableAnnotations(ExtendWith.class).stream()
                    .anyMatch(each -> List.of(each.value()).contains(SharedCluster.class));
        }
    }

    private static LocalCluster cluster(ExtensionContext context) {
        return context.getRoot()
                .getStore(Namespace.create(SharedCluster.class))
                .computeIfAbsent(Started.class, key -> Started.start(), Started.class)
                .cluster();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        cluster(context).heal();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == LocalCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return cluster(context);
    }
}
