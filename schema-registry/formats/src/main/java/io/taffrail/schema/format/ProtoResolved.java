package io.taffrail.schema.format;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import java.util.List;

/** A file's descriptor with fully qualified type names, as protoc writes it. */
final class ProtoResolved {

    private ProtoResolved() {}

    static FileDescriptorProto of(FileDescriptor file) {
        FileDescriptorProto.Builder result = file.toProto().toBuilder();
        List<Descriptor> messages = file.getMessageTypes();
        for (int i = 0; i < messages.size(); i++) {
            resolve(messages.get(i), result.getMessageTypeBuilder(i));
        }
        for (int i = 0; i < file.getExtensions().size(); i++) {
            resolve(file.getExtensions().get(i), result.getExtensionBuilder(i));
        }
        List<ServiceDescriptor> services = file.getServices();
        for (int i = 0; i < services.size(); i++) {
            List<MethodDescriptor> methods = services.get(i).getMethods();
            for (int j = 0; j < methods.size(); j++) {
                result.getServiceBuilder(i)
                        .getMethodBuilder(j)
                        .setInputType("." + methods.get(j).getInputType().getFullName())
                        .setOutputType("." + methods.get(j).getOutputType().getFullName());
            }
        }
        return result.build();
    }

    private static void resolve(Descriptor message, DescriptorProto.Builder result) {
        for (int i = 0; i < message.getFields().size(); i++) {
            resolve(message.getFields().get(i), result.getFieldBuilder(i));
        }
        for (int i = 0; i < message.getExtensions().size(); i++) {
            resolve(message.getExtensions().get(i), result.getExtensionBuilder(i));
        }
        for (int i = 0; i < message.getNestedTypes().size(); i++) {
            resolve(message.getNestedTypes().get(i), result.getNestedTypeBuilder(i));
        }
    }

    private static void resolve(FieldDescriptor field, FieldDescriptorProto.Builder result) {
        result.setType(field.getType().toProto());
        if (field.isExtension()) {
            result.setExtendee("." + field.getContainingType().getFullName());
        }
        switch (field.getJavaType()) {
            case MESSAGE -> result.setTypeName("." + field.getMessageType().getFullName());
            case ENUM -> result.setTypeName("." + field.getEnumType().getFullName());
            default -> {
                // Scalar types have no type name.
            }
        }
    }
}
