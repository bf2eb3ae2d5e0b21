package io.taffrail.standalone.embedded;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a Taffrail cluster for the tests of this class. It starts on free ports before the first
 * test, and stops and deletes its data after the last one. It resembles spring-kafka's
 * {@code @EmbeddedKafka}, but always has one broker. Tests and their constructors may take an
 * {@link EmbeddedCluster} as a parameter.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(TaffrailExtension.class)
public @interface EmbeddedTaffrail {

    /** The topics to create before the first test. */
    String[] topics() default {};

    /**
     * A set-up file to apply before the first test, relative to the working directory; empty for
     * none.
     */
    String apply() default "";

    /** Variables for that file, each as {@code NAME=value}, in addition to the environment's. */
    String[] variables() default {};

    /** The number of partitions of these topics, and of automatically created topics. */
    int partitions() default 2;

    /** Kafka's broker settings, each as {@code name=value}. */
    String[] brokerProperties() default {};

    /**
     * A system property that is set to the Kafka address before any Spring context of the class
     * starts, and is restored afterwards; empty for none.
     */
    String bootstrapServersProperty() default "spring.kafka.bootstrap-servers";

    /** A system property that is set to the HTTP URL in the same way; empty for none. */
    String httpUrlProperty() default "";

    /** The port for Kafka clients; 0 picks a free port. */
    int kafkaPort() default 0;

    /** The HTTP port; 0 picks a free port. */
    int httpPort() default 0;
}
