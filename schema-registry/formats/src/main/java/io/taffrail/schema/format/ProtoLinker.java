package io.taffrail.schema.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Links parsed files into descriptors, with which the Protobuf library reads records. */
final class ProtoLinker {

    private final Map<String, FileDescriptor> references;

    /**
     * @param references the referenced files, by import name
     */
    ProtoLinker(Map<String, FileDescriptor> references) {
        this.references = references;
    }

    FileDescriptor link(String name, ProtoFileElement file) throws InvalidSchema {
        Map<String, FileDescriptor> imported = new LinkedHashMap<>();
        List<String> imports =
                Stream.of(file.getImports(), file.getPublicImports(), file.getWeakImports())
                        .flatMap(List::stream)
                        .distinct()
                        .toList();
        for (String each : imports) {
            FileDescriptor reference = references.get(each);
            reference = reference == null ? ProtoFiles.find(each) : reference;
            if (reference == null) {
                throw new InvalidSchema(
                        "the schema imports "
                                + each
                                + ", which is not among its references: register that schema, and add it as a reference");
            }
            imported.put(each, reference);
        }
        ProtoOptions options = new ProtoOptions(extensions(imported.values()));
        try {
            return FileDescriptor.buildFrom(
                    new ProtoDescriptors(options).file(name, file, List.copyOf(imported.keySet())),
                    imported.values().toArray(FileDescriptor[]::new));
        } catch (DescriptorValidationException e) {
            throw new InvalidSchema(String.valueOf(e.getMessage()));
        }
    }

    /** The custom options that these files define. */
    static ExtensionRegistry extensions(Collection<FileDescriptor> files) {
        ExtensionRegistry registry = ExtensionRegistry.newInstance();
        for (FileDescriptor file : files) {
            file.getExtensions().forEach(each -> add(each, registry));
            file.getMessageTypes().forEach(each -> addWithin(each, registry));
            for (FileDescriptor open : file.getPublicDependencies()) {
                open.getExtensions().forEach(each -> add(each, registry));
            }
        }
        return registry;
    }

    private static void addWithin(Descriptor message, ExtensionRegistry registry) {
        message.getExtensions().forEach(each -> add(each, registry));
        message.getNestedTypes().forEach(each -> addWithin(each, registry));
    }

    private static void add(FieldDescriptor extension, ExtensionRegistry registry) {
        if (extension.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            registry.add(extension, DynamicMessage.getDefaultInstance(extension.getMessageType()));
        } else {
            registry.add(extension);
        }
    }
}
