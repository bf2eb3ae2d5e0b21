# Weekly update proposals. CONTRIBUTING.md lists what to check for Kafka and Tomcat.
version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /deploy/connect, /deploy/connect/plugins, /examples/*]
    schedule: {interval: weekly}
    groups:
      # These need a review of their own, and each has one version in all directories.
      kafka:
        patterns: ["org.apache.kafka:*"]
      spring-boot:
        patterns: ["org.springframework.boot:*", "org.springdoc:*"]
      libraries:
        patterns: ["*"]
        exclude-patterns: ["org.apache.kafka:*", "org.springframework.boot:*", "org.springdoc:*"]
        update-types: [minor, patch]

  # The clients in system-tests keep the versions that the manual lists as tested.
  - package-ecosystem: npm
    directories: [/web-ui, /clients/typescript]
    schedule: {interval: weekly}
    groups:
      packages:
        patterns: ["*"]
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: weekly}
    groups:
      actions:
        patterns: ["*"]
