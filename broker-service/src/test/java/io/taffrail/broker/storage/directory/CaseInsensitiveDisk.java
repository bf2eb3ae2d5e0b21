package io.taffrail.broker.storage.directory;

import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;

/** Keeps the spelling of a name but ignores it in lookups, as the default disk of macOS does. */
final class CaseInsensitiveDisk {

    private CaseInsensitiveDisk() {}

    /** It applies to the entries of that directory. */
    static Disk in(Path root) {
        return (Disk)
                Proxy.newProxyInstance(
                        Disk.class.getClassLoader(),
                        new Class<?>[] {Disk.class},
                        (_, method, arguments) -> {
                            for (int i = 0; i < arguments.length; i++) {
                                if (arguments[i] instanceof Path path
                                        && path.startsWith(root)
                                        && !path.equals(root)) {
                                    arguments[i] = asStored(root, path);
                                }
                            }
                            try {
                                return method.invoke(Disk.real(), arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        });
    }

    private static Path asStored(Path root, Path path) throws IOException {
        String name = path.getName(root.getNameCount()).toString();
        String stored =
                Disk.real().list(root).stream()
                        .filter(name::equalsIgnoreCase)
                        .findFirst()
                        .orElse(name);
        return root.resolve(stored).resolve(root.resolve(name).relativize(path));
    }
}
