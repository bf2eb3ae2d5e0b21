package io.taffrail.controller.app;

import com.zaxxer.hikari.HikariDataSource;
import io.taffrail.controller.projection.ProjectionDatabase;
import io.taffrail.controller.projection.ProjectionTailer;
import io.taffrail.controller.projection.TopicViews;
import io.taffrail.controller.projection.VersionedFile;
import io.taffrail.kernel.runtime.Clock;
import jakarta.persistence.EntityManagerFactory;
import java.util.Map;
import java.util.Objects;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.data.repository.config.BootstrapMode;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

/**
 * The database of the projection. Hibernate initializes in the background and only the first query
 * waits for it, so that it does not delay the first record after startup.
 */
@Configuration(proxyBeanMethods = false)
@EnableJpaRepositories(
        basePackageClasses = TopicViews.class,
        entityManagerFactoryRef = "projectionEntities",
        transactionManagerRef = "projectionTransactions",
        bootstrapMode = BootstrapMode.LAZY)
class ProjectionConfiguration {

    @Bean(destroyMethod = "close")
    HikariDataSource projectionDatabase(ControllerProperties properties) {
        ControllerProperties.Projection projection = properties.projection();
        return ProjectionDatabase.open(
                Objects.requireNonNullElseGet(
                        projection.jdbcUrl(), () -> VersionedFile.prepare(properties.dataDir())),
                projection.user(),
                projection.password(),
                projection.connectionsMax());
    }

    @Bean(destroyMethod = "")
    ProjectionTailer projectionTailer(
            HikariDataSource projectionDatabase, ControllerProperties properties) {
        ControllerProperties.Projection projection = properties.projection();
        return ProjectionDatabase.tailer(
                projectionDatabase,
                Clock.system(),
                projection.historyEventsMax(),
                projection.queuedEventsMax());
    }

    @Bean
    LocalContainerEntityManagerFactoryBean projectionEntities(HikariDataSource projectionDatabase) {
        var entities = new LocalContainerEntityManagerFactoryBean();
        entities.setDataSource(projectionDatabase);
        entities.setPackagesToScan(TopicViews.class.getPackageName());
        entities.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        entities.setJpaPropertyMap(
                Map.of(
                        "hibernate.physical_naming_strategy",
                        "org.hibernate.boot.model.naming.PhysicalNamingStrategySnakeCaseImpl",
                        "hibernate.hbm2ddl.auto",
                        "none"));
        if (projectionDatabase.getJdbcUrl().startsWith("jdbc:postgresql:")) {
            // Otherwise Hibernate would query the server for its dialect only once, and a failure
            // would be permanent.
            entities.getJpaPropertyMap().put("hibernate.boot.allow_jdbc_metadata_access", "false");
            entities.getJpaPropertyMap()
                    .put("jakarta.persistence.database-product-name", "PostgreSQL");
        }
        entities.setBootstrapExecutor(new SimpleAsyncTaskExecutor("projection-entities-"));
        return entities;
    }

    @Bean
    JpaTransactionManager projectionTransactions(EntityManagerFactory projectionEntities) {
        return new JpaTransactionManager(projectionEntities);
    }
}
