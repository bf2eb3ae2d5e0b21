package io.taffrail.standalone.embedded;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Starts an {@link EmbeddedCluster} for a test class and the classes nested in it. By {@link
 * EmbeddedTaffrail}, or in a static field with {@code @RegisterExtension}:
 *
 * <pre>{@code
 * @RegisterExtension
 * static final TaffrailExtension TAFFRAIL = new TaffrailExtension().withTopics("orders");
 * }</pre>
 */
public final class TaffrailExtension
        implements BeforeAllCallback,
                AfterAllCallback,
                TestInstancePreConstructCallback,
                ParameterResolver {

    private static final Namespace NAMESPACE = Namespace.create(TaffrailExtension.class);

    /** Null to use the options in the annotation of the class. */
    private final @Nullable EmbeddedOptions options;

    private volatile @Nullable EmbeddedCluster running;

    public TaffrailExtension() {
        this(null);
    }

    private TaffrailExtension(@Nullable EmbeddedOptions options) {
        this.options = options;
    }

    /** Adds topics; see {@link EmbeddedTaffrail#topics}. */
    public TaffrailExtension withTopics(String... topics) {
        return new TaffrailExtension(chosen().withTopics(topics));
    }

    /** See {@link EmbeddedTaffrail#partitions}. */
    public TaffrailExtension withPartitions(int partitions) {
        return new TaffrailExtension(chosen().withPartitions(partitions));
    }

    /** Adds a setting; see {@link EmbeddedTaffrail#brokerProperties}. */
    public TaffrailExtension withBrokerProperty(String name, String value) {
        return new TaffrailExtension(chosen().withBrokerProperty(name, value));
    }

    /** See {@link EmbeddedTaffrail#apply} and {@link EmbeddedTaffrail#variables}. */
    public TaffrailExtension withApply(String file, Map<String, String> variables) {
        return new TaffrailExtension(chosen().withSetup(file, variables));
    }

    private EmbeddedOptions chosen() {
        return options == null ? EmbeddedOptions.defaults() : options;
    }

    /**
     * The running cluster.
     *
     * @throws IllegalStateException before the first test of the class, and after the last
     */
    public EmbeddedCluster cluster() {
        EmbeddedCluster cluster = running;
        if (cluster == null) {
            throw new IllegalStateException(
                    "the embedded cluster runs for the whole test class: with @RegisterExtension, make the field"
                            + " static");
        }
        return cluster;
    }

    /** Runs before {@link #beforeAll} if one test instance is created for the whole class. */
    @Override
    public void preConstructTestInstance(
            TestInstanceFactoryContext factory, ExtensionContext context) {
        startOnce(context);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        startOnce(context);
    }

    private void startOnce(ExtensionContext context) {
        if (context.getStore(NAMESPACE).get(this) != null) {
            // The enclosing class has already started the cluster.
            return;
        }
        try {
            EmbeddedCluster cluster = EmbeddedCluster.start(optionsOf(context));
            context.getStore(NAMESPACE).put(this, cluster);
            running = cluster;
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException("@EmbeddedTaffrail: " + e.getMessage(), e);
        } catch (Exception e) {
            throw new IllegalStateException(
                    "the embedded cluster did not start: " + e.getMessage(), e);
        }
    }

    private EmbeddedOptions optionsOf(ExtensionContext context) {
        return options != null
                ? options
                : AnnotationSupport.findAnnotation(
                                context.getRequiredTestClass(), EmbeddedTaffrail.class)
                        .map(EmbeddedOptions::of)
                        .orElseGet(EmbeddedOptions::defaults);
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        // Close only the cluster that this class started, not that of an enclosing class.
        EmbeddedCluster own = context.getStore(NAMESPACE).remove(this, EmbeddedCluster.class);
        if (own != null) {
            running = null;
            own.close();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == EmbeddedCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return cluster();
    }
}
