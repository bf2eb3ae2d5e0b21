# Health checks, metrics, files for clients, and the types that all APIs share.
paths:
  /healthz:
    get:
      tags: [operations]
      summary: Check liveness
      responses:
        '200':
          description: The node is up.
          content:
            application/json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
            application/vnd.spring-boot.actuator.v3+json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
        '503':
          description: The node is down or not ready.
          content:
            application/json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
            application/vnd.spring-boot.actuator.v3+json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
  /healthy:
    get:
      tags: [operations]
      summary: Check liveness
      responses:
        '200':
          description: The node is up.
          content:
            application/json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
            application/vnd.spring-boot.actuator.v3+json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
        '503':
          description: The node is down or not ready.
          content:
            application/json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
            application/vnd.spring-boot.actuator.v3+json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
  /readyz:
    get:
      tags: [operations]
      summary: Check readiness
      responses:
        '200':
          description: The node is up.
          content:
            application/json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
            application/vnd.spring-boot.actuator.v3+json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
        '503':
          description: The node is down or not ready.
          content:
            application/json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
            application/vnd.spring-boot.actuator.v3+json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
  /ready:
    get:
      tags: [operations]
      summary: Check readiness
      responses:
        '200':
          description: The node is up.
          content:
            application/json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
            application/vnd.spring-boot.actuator.v3+json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
        '503':
          description: The node is down or not ready.
          content:
            application/json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
            application/vnd.spring-boot.actuator.v3+json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
  /status/ready:
    get:
      tags: [operations]
      summary: Check readiness
      responses:
        '200':
          description: The node is up.
          content:
            application/json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
            application/vnd.spring-boot.actuator.v3+json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
        '503':
          description: The node is down or not ready.
          content:
            application/json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
            application/vnd.spring-boot.actuator.v3+json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
  /_health:
    get:
      tags: [operations]
      summary: Check readiness
      responses:
        '200':
          description: The node is up.
          content:
            application/json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
            application/vnd.spring-boot.actuator.v3+json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
        '503':
          description: The node is down or not ready.
          content:
            application/json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
            application/vnd.spring-boot.actuator.v3+json: {schema: {$ref: '#/components/schemas/HealthStatus'}}
  /metrics:
    get:
      tags: [operations]
      summary: Read Prometheus metrics
      responses:
        '200': {description: The metrics., content: {text/plain: {schema: {type: string}}}}
  /client.js:
    get:
      tags: [clients]
      summary: Download the TypeScript client
      responses:
        '200': {description: An ES module that any origin may import., content: {text/javascript: {schema: {type: string}}}}
  /asyncapi.json:
    get:
      tags: [clients]
      summary: Describe the WebSocket protocol
      responses:
        '200': {description: An AsyncAPI 3.0 document., content: {application/json: {schema: {$ref: '#/components/schemas/JsonValue'}}}}
components:
  schemas:
    HealthStatus:
      type: object
      required: [status]
      properties:
        status: {type: string}
        components: {type: object, additionalProperties: {$ref: '#/components/schemas/HealthStatus'}}
        details: {type: object, additionalProperties: true}
    Problem:
      type: object
      description: An error, as in RFC 9457.
      required: [type, title, status, detail, instance, error_code, message, retryable]
      properties:
        type: {type: string}
        title: {type: string}
        status: {type: integer, format: int32}
        detail: {type: string}
        instance: {type: string}
        error_code: {type: integer, format: int32}
        message: {type: string}
        retryable: {type: boolean}
    ProxyError:
      type: object
      description: An error, as Confluent's APIs return it.
      required: [error_code, message]
      properties:
        error_code: {type: integer, format: int32}
        message: {type: string}
    Plan:
      type: object
      description: The result of a dry run. The fields of a target depend on the operation.
      required: [kind, operation, dry_run, plan_id, targets]
      properties:
        kind: {type: string, enum: [KafkaPlan]}
        operation: {type: string}
        dry_run: {type: boolean}
        plan_id: {type: string}
        targets: {type: array, items: {type: object, additionalProperties: true}}
        effects: {type: array, items: {$ref: '#/components/schemas/PlanEffect'}}
