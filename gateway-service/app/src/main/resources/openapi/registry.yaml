# The schema registry, which follows Confluent's API.
paths:
  /subjects:
    get:
      tags: [schema registry]
      summary: List subjects
      parameters:
      - {$ref: '#/components/parameters/subjectPrefix'}
      - {$ref: '#/components/parameters/deleted'}
      - {$ref: '#/components/parameters/deletedOnly'}
      - {$ref: '#/components/parameters/registryOffset'}
      - {$ref: '#/components/parameters/registryLimit'}
      - name: verbose
        in: query
        description: Returns a summary of each subject.
        schema: {type: boolean}
      responses:
        '200':
          description: The names, or the summaries with verbose.
          content:
            application/json:
              schema:
                anyOf:
                - {type: array, items: {type: string}}
                - {type: array, items: {$ref: '#/components/schemas/SubjectSummary'}}
            application/vnd.schemaregistry.v1+json:
              schema:
                anyOf:
                - {type: array, items: {type: string}}
                - {type: array, items: {$ref: '#/components/schemas/SubjectSummary'}}
  /subjects/{subject}:
    post:
      tags: [schema registry]
      summary: Look up a schema in a subject
      parameters:
      - {$ref: '#/components/parameters/normalize'}
      - {$ref: '#/components/parameters/deleted'}
      - {$ref: '#/components/parameters/schemaFormat'}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/SchemaRequest'}}
          application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/SchemaRequest'}}
      responses:
        '200':
          description: The version.
          content:
            application/json: {schema: {$ref: '#/components/schemas/SubjectVersion'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/SubjectVersion'}}
    delete:
      tags: [schema registry]
      summary: Delete a subject
      parameters:
      - name: permanent
        in: query
        description: Removes what is already soft-deleted.
        schema: {type: boolean}
      responses:
        '200':
          description: The deleted versions.
          content:
            application/json: {schema: {type: array, items: {type: integer, format: int32}}}
            application/vnd.schemaregistry.v1+json: {schema: {type: array, items: {type: integer, format: int32}}}
  /subjects/{subject}/versions:
    get:
      tags: [schema registry]
      summary: List versions
      parameters:
      - {$ref: '#/components/parameters/deleted'}
      - {$ref: '#/components/parameters/deletedOnly'}
      - {$ref: '#/components/parameters/deletedAsNegative'}
      - {$ref: '#/components/parameters/registryOffset'}
      - {$ref: '#/components/parameters/registryLimit'}
      responses:
        '200':
          description: The version numbers.
          content:
            application/json: {schema: {type: array, items: {type: integer, format: int32}}}
            application/vnd.schemaregistry.v1+json: {schema: {type: array, items: {type: integer, format: int32}}}
    post:
      tags: [schema registry]
      summary: Register a schema
      parameters:
      - {$ref: '#/components/parameters/normalize'}
      - {$ref: '#/components/parameters/schemaFormat'}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/SchemaRequest'}}
          application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/SchemaRequest'}}
      responses:
        '200':
          description: The version.
          content:
            application/json: {schema: {$ref: '#/components/schemas/SubjectVersion'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/SubjectVersion'}}
        '409': {description: The schema is incompatible with an earlier version.}
        '422': {description: The schema is invalid.}
  /subjects/{subject}/versions/{version}:
    get:
      tags: [schema registry]
      summary: Read a version
      description: The version is a number or latest.
      parameters:
      - {$ref: '#/components/parameters/deleted'}
      - {$ref: '#/components/parameters/schemaFormat'}
      - {$ref: '#/components/parameters/referenceFormat'}
      responses:
        '200':
          description: The version.
          content:
            application/json: {schema: {$ref: '#/components/schemas/SubjectVersion'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/SubjectVersion'}}
    delete:
      tags: [schema registry]
      summary: Delete a version
      parameters:
      - name: permanent
        in: query
        description: Removes what is already soft-deleted.
        schema: {type: boolean}
      responses:
        '200':
          description: The deleted version.
          content:
            application/json: {schema: {type: integer, format: int32}}
            application/vnd.schemaregistry.v1+json: {schema: {type: integer, format: int32}}
  /subjects/{subject}/versions/{version}/schema:
    get:
      tags: [schema registry]
      summary: Read the schema of a version
      parameters:
      - {$ref: '#/components/parameters/deleted'}
      - {$ref: '#/components/parameters/schemaFormat'}
      responses:
        '200':
          description: The schema itself, which is JSON except for Protobuf.
          content:
            application/json: {schema: {$ref: '#/components/schemas/JsonValue'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/JsonValue'}}
  /subjects/{subject}/versions/{version}/referencedby:
    get:
      tags: [schema registry]
      summary: List the schemas that refer to a version
      parameters:
      - {$ref: '#/components/parameters/registryOffset'}
      - {$ref: '#/components/parameters/registryLimit'}
      responses:
        '200':
          description: Their ids.
          content:
            application/json: {schema: {type: array, items: {type: integer, format: int32}}}
            application/vnd.schemaregistry.v1+json: {schema: {type: array, items: {type: integer, format: int32}}}
  /subjects/{subject}/metadata:
    get:
      tags: [schema registry]
      summary: Find the latest version with metadata properties
      parameters:
      - name: key
        in: query
        description: The name of a property.
        schema: {type: array, items: {type: string}}
      - name: value
        in: query
        description: The value of the key in the same position.
        schema: {type: array, items: {type: string}}
      - {$ref: '#/components/parameters/deleted'}
      - {$ref: '#/components/parameters/schemaFormat'}
      responses:
        '200':
          description: The version.
          content:
            application/json: {schema: {$ref: '#/components/schemas/SubjectVersion'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/SubjectVersion'}}
  /schemas:
    get:
      tags: [schema registry]
      summary: List schemas
      parameters:
      - {$ref: '#/components/parameters/subjectPrefix'}
      - {$ref: '#/components/parameters/deleted'}
      - {$ref: '#/components/parameters/registryOffset'}
      - {$ref: '#/components/parameters/registryLimit'}
      - name: latestOnly
        in: query
        description: Returns only the latest version of each subject.
        schema: {type: boolean}
      - {$ref: '#/components/parameters/ruleType'}
      responses:
        '200':
          description: The versions.
          content:
            application/json: {schema: {type: array, items: {$ref: '#/components/schemas/SubjectVersion'}}}
            application/vnd.schemaregistry.v1+json: {schema: {type: array, items: {$ref: '#/components/schemas/SubjectVersion'}}}
  /schemas/types:
    get:
      tags: [schema registry]
      summary: List schema types
      responses:
        '200':
          description: The types.
          content:
            application/json: {schema: {type: array, items: {$ref: '#/components/schemas/SchemaType'}}}
            application/vnd.schemaregistry.v1+json: {schema: {type: array, items: {$ref: '#/components/schemas/SchemaType'}}}
  /schemas/ids/{id}:
    get:
      tags: [schema registry]
      summary: Read a schema by id
      parameters:
      - {$ref: '#/components/parameters/subject'}
      - {$ref: '#/components/parameters/schemaFormat'}
      - name: fetchMaxId
        in: query
        description: Adds the highest id in use.
        schema: {type: boolean}
      - {$ref: '#/components/parameters/referenceFormat'}
      responses:
        '200':
          description: The schema.
          content:
            application/json: {schema: {$ref: '#/components/schemas/StoredSchema'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/StoredSchema'}}
  /schemas/ids/{id}/schema:
    get:
      tags: [schema registry]
      summary: Read the text of a schema by id
      parameters:
      - {$ref: '#/components/parameters/subject'}
      - {$ref: '#/components/parameters/schemaFormat'}
      responses:
        '200':
          description: The schema itself, which is JSON except for Protobuf.
          content:
            application/json: {schema: {$ref: '#/components/schemas/JsonValue'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/JsonValue'}}
  /schemas/ids/{id}/subjects:
    get:
      tags: [schema registry]
      summary: List the subjects of a schema
      parameters:
      - {$ref: '#/components/parameters/subject'}
      - {$ref: '#/components/parameters/deleted'}
      - {$ref: '#/components/parameters/registryOffset'}
      - {$ref: '#/components/parameters/registryLimit'}
      responses:
        '200':
          description: Their names.
          content:
            application/json: {schema: {type: array, items: {type: string}}}
            application/vnd.schemaregistry.v1+json: {schema: {type: array, items: {type: string}}}
  /schemas/ids/{id}/versions:
    get:
      tags: [schema registry]
      summary: List the versions that have a schema
      parameters:
      - {$ref: '#/components/parameters/subject'}
      - {$ref: '#/components/parameters/deleted'}
      - {$ref: '#/components/parameters/registryOffset'}
      - {$ref: '#/components/parameters/registryLimit'}
      responses:
        '200':
          description: The subjects and versions.
          content:
            application/json: {schema: {type: array, items: {$ref: '#/components/schemas/VersionOfSchema'}}}
            application/vnd.schemaregistry.v1+json: {schema: {type: array, items: {$ref: '#/components/schemas/VersionOfSchema'}}}
  /schemas/guids/{guid}:
    get:
      tags: [schema registry]
      summary: Read a schema by GUID
      parameters:
      - {$ref: '#/components/parameters/schemaFormat'}
      - {$ref: '#/components/parameters/referenceFormat'}
      responses:
        '200':
          description: The schema.
          content:
            application/json: {schema: {$ref: '#/components/schemas/StoredSchema'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/StoredSchema'}}
  /schemas/guids/{guid}/ids:
    get:
      tags: [schema registry]
      summary: List the ids of a schema
      responses:
        '200':
          description: Its id in each context.
          content:
            application/json: {schema: {type: array, items: {$ref: '#/components/schemas/IdInContext'}}}
            application/vnd.schemaregistry.v1+json: {schema: {type: array, items: {$ref: '#/components/schemas/IdInContext'}}}
  /config:
    get:
      tags: [schema registry]
      summary: Read the global configuration
      parameters:
      - {$ref: '#/components/parameters/defaultToGlobal'}
      responses:
        '200':
          description: The configuration.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}
    put:
      tags: [schema registry]
      summary: Set the global configuration
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}
          application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}
      responses:
        '200':
          description: The new configuration.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}
    delete:
      tags: [schema registry]
      summary: Reset the global configuration
      responses:
        '200':
          description: The previous configuration.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}
  /config/{subject}:
    get:
      tags: [schema registry]
      summary: Read a subject's configuration
      parameters:
      - {$ref: '#/components/parameters/defaultToGlobal'}
      responses:
        '200':
          description: The configuration.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}
    put:
      tags: [schema registry]
      summary: Set a subject's configuration
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}
          application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}
      responses:
        '200':
          description: The new configuration.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}
    delete:
      tags: [schema registry]
      summary: Reset a subject's configuration
      responses:
        '200':
          description: The previous configuration.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryConfig'}}
  /mode:
    get:
      tags: [schema registry]
      summary: Read the global mode
      parameters:
      - {$ref: '#/components/parameters/defaultToGlobal'}
      responses:
        '200':
          description: The mode.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RegistryMode'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryMode'}}
    put:
      tags: [schema registry]
      summary: Set the global mode
      parameters:
      - name: force
        in: query
        description: Allows IMPORT although schemas exist.
        schema: {type: boolean}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/RegistryMode'}}
          application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryMode'}}
      responses:
        '200':
          description: The new mode.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RegistryMode'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryMode'}}
    delete:
      tags: [schema registry]
      summary: Reset the global mode
      parameters:
      - {$ref: '#/components/parameters/recursive'}
      responses:
        '200':
          description: The previous mode.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RegistryMode'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryMode'}}
  /mode/{subject}:
    get:
      tags: [schema registry]
      summary: Read a subject's mode
      parameters:
      - {$ref: '#/components/parameters/defaultToGlobal'}
      responses:
        '200':
          description: The mode.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RegistryMode'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryMode'}}
    put:
      tags: [schema registry]
      summary: Set a subject's mode
      parameters:
      - name: force
        in: query
        description: Allows IMPORT although schemas exist.
        schema: {type: boolean}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/RegistryMode'}}
          application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryMode'}}
      responses:
        '200':
          description: The new mode.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RegistryMode'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryMode'}}
    delete:
      tags: [schema registry]
      summary: Reset a subject's mode
      parameters:
      - {$ref: '#/components/parameters/recursive'}
      responses:
        '200':
          description: The previous mode.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RegistryMode'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryMode'}}
  /compatibility/subjects/{subject}/versions:
    post:
      tags: [schema registry]
      summary: Check compatibility with a subject's versions
      parameters:
      - {$ref: '#/components/parameters/normalize'}
      - name: verbose
        in: query
        description: Adds the reasons.
        schema: {type: boolean}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/SchemaRequest'}}
          application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/SchemaRequest'}}
      responses:
        '200':
          description: The result.
          content:
            application/json: {schema: {$ref: '#/components/schemas/CompatibilityResult'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/CompatibilityResult'}}
  /compatibility/subjects/{subject}/versions/{version}:
    post:
      tags: [schema registry]
      summary: Check compatibility with one version
      parameters:
      - {$ref: '#/components/parameters/normalize'}
      - name: verbose
        in: query
        description: Adds the reasons.
        schema: {type: boolean}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/SchemaRequest'}}
          application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/SchemaRequest'}}
      responses:
        '200':
          description: The result.
          content:
            application/json: {schema: {$ref: '#/components/schemas/CompatibilityResult'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/CompatibilityResult'}}
  /contexts:
    get:
      tags: [schema registry]
      summary: List contexts
      parameters:
      - {$ref: '#/components/parameters/contextPrefix'}
      - {$ref: '#/components/parameters/registryOffset'}
      - {$ref: '#/components/parameters/registryLimit'}
      responses:
        '200':
          description: Their names.
          content:
            application/json: {schema: {type: array, items: {type: string}}}
            application/vnd.schemaregistry.v1+json: {schema: {type: array, items: {type: string}}}
  /contexts/{context}:
    delete:
      tags: [schema registry]
      summary: Delete an empty context
      responses:
        '200':
          description: Its name.
          content:
            application/json: {schema: {type: string}}
            application/vnd.schemaregistry.v1+json: {schema: {type: string}}
  /v1/metadata/id:
    get:
      tags: [schema registry]
      summary: Read the registry's identity
      responses:
        '200':
          description: The identity.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RegistryIdentity'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryIdentity'}}
  /v1/metadata/deployment:
    get:
      tags: [schema registry]
      summary: Read the attributes of the registry's deployment
      responses:
        '200':
          description: An empty list of attributes.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RegistryDeployment'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryDeployment'}}
  /v1/metadata/version:
    get:
      tags: [schema registry]
      summary: Read the registry's version
      responses:
        '200':
          description: The version.
          content:
            application/json: {schema: {$ref: '#/components/schemas/RegistryVersion'}}
            application/vnd.schemaregistry.v1+json: {schema: {$ref: '#/components/schemas/RegistryVersion'}}
components:
  parameters:
    deleted:
      name: deleted
      in: query
      description: Includes soft-deleted subjects and versions.
      schema: {type: boolean}
    deletedOnly:
      name: deletedOnly
      in: query
      description: Returns only what is soft-deleted.
      schema: {type: boolean}
    normalize:
      name: normalize
      in: query
      description: Normalizes the schema first.
      schema: {type: boolean}
    subjectPrefix:
      name: subjectPrefix
      in: query
      description: Selects subjects by prefix.
      schema: {type: string}
    subject:
      name: subject
      in: query
      description: The subject or context in which to look up the id.
      schema: {type: string}
    defaultToGlobal:
      name: defaultToGlobal
      in: query
      description: Returns the inherited setting if there is no own one.
      schema: {type: boolean}
    registryOffset:
      name: offset
      in: query
      description: How many results to skip.
      schema: {type: integer, format: int32}
    registryLimit:
      name: limit
      in: query
      description: The maximum number of results.
      schema: {type: integer, format: int32}
    schemaFormat:
      name: format
      in: query
      description: Another form of the text, such as resolved or serialized.
      schema: {type: string}
    referenceFormat:
      name: referenceFormat
      in: query
      description: With qualified, the subjects of references include their context.
      schema: {type: string}
    deletedAsNegative:
      name: deletedAsNegative
      in: query
      description: Includes soft-deleted versions as negative numbers.
      schema: {type: boolean}
    ruleType:
      name: ruleType
      in: query
      description: Selects schemas that have a rule of this type.
      schema: {type: string}
    contextPrefix:
      name: contextPrefix
      in: query
      description: Selects contexts by prefix.
      schema: {type: string}
    recursive:
      name: recursive
      in: query
      description: Also resets the modes of a context's subjects.
      schema: {type: boolean}
  schemas:
    SchemaType:
      type: string
      enum: [AVRO, JSON, PROTOBUF]
      description: A missing type means AVRO.
    Compatibility:
      type: string
      enum: [NONE, BACKWARD, BACKWARD_TRANSITIVE, FORWARD, FORWARD_TRANSITIVE, FULL, FULL_TRANSITIVE]
    SchemaReference:
      type: object
      required: [name, subject, version]
      properties:
        name: {type: string}
        subject: {type: string}
        version: {type: integer, format: int32}
    SchemaRequest:
      type: object
      required: [schema]
      properties:
        schema: {type: string}
        schemaType: {$ref: '#/components/schemas/SchemaType'}
        references: {type: array, items: {$ref: '#/components/schemas/SchemaReference'}}
        metadata: {type: object, additionalProperties: true}
        ruleSet: {type: object, additionalProperties: true}
        id: {type: integer, format: int32}
        version: {type: integer, format: int32}
    SubjectVersion:
      type: object
      required: [subject, version, id, guid, schema]
      properties:
        subject: {type: string}
        version: {type: integer, format: int32}
        id: {type: integer, format: int32}
        guid: {type: string}
        schema: {type: string}
        schemaType: {$ref: '#/components/schemas/SchemaType'}
        references: {type: array, items: {$ref: '#/components/schemas/SchemaReference'}}
        metadata: {type: object, additionalProperties: true}
        ruleSet: {type: object, additionalProperties: true}
        ts: {type: integer, format: int64}
        deleted: {type: boolean}
    StoredSchema:
      type: object
      required: [guid, schema]
      properties:
        guid: {type: string}
        schema: {type: string}
        schemaType: {$ref: '#/components/schemas/SchemaType'}
        references: {type: array, items: {$ref: '#/components/schemas/SchemaReference'}}
        metadata: {type: object, additionalProperties: true}
        ruleSet: {type: object, additionalProperties: true}
        maxId: {type: integer, format: int32}
    SubjectSummary:
      type: object
      required: [subject, version, id, schemaType, compatibility, hasOwnCompatibility, deleted]
      properties:
        subject: {type: string}
        version: {type: integer, format: int32}
        id: {type: integer, format: int32}
        schemaType: {$ref: '#/components/schemas/SchemaType'}
        compatibility: {$ref: '#/components/schemas/Compatibility'}
        hasOwnCompatibility: {type: boolean}
        deleted: {type: boolean}
    VersionOfSchema:
      type: object
      required: [subject, version]
      properties:
        subject: {type: string}
        version: {type: integer, format: int32}
    IdInContext:
      type: object
      required: [context, id]
      properties:
        context: {type: string}
        id: {type: integer, format: int32}
    RegistryConfig:
      type: object
      description: PUT uses compatibility; GET and DELETE return compatibilityLevel.
      properties:
        compatibility: {$ref: '#/components/schemas/Compatibility'}
        compatibilityLevel: {$ref: '#/components/schemas/Compatibility'}
        normalize: {type: boolean}
        alias: {type: string}
      additionalProperties: true
    RegistryMode:
      type: object
      required: [mode]
      properties:
        mode: {type: string, enum: [READWRITE, READONLY, READONLY_OVERRIDE, IMPORT]}
    CompatibilityResult:
      type: object
      required: [is_compatible]
      properties:
        is_compatible: {type: boolean}
        messages: {type: array, items: {type: string}}
    RegistryIdentity:
      type: object
      required: [id, scope]
      properties:
        id: {type: string}
        scope:
          type: object
          required: [path, clusters]
          properties:
            path: {type: array, items: {type: string}}
            clusters: {type: object, additionalProperties: {type: string}}
    RegistryDeployment:
      type: object
      required: [attributes]
      properties:
        attributes: {type: array, items: {type: string}}
    RegistryVersion:
      type: object
      required: [version, commitId]
      properties:
        version: {type: string}
        commitId: {type: string}
