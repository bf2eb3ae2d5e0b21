package io.taffrail.systemtest.faults;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ObjectReference;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import io.taffrail.standalone.Standalone;
import java.util.List;
import java.util.Map;

/**
 * The main class of a normal node whose threads a debugger can kill at any point, as an internal
 * JVM error would.
 */
public final class EndedThreads {

    /** An error that is not recovered from: Tomcat and Netty let it propagate. */
    static final Error END_OF_THREAD = new UnknownError("a test ends this thread");

    private EndedThreads() {}

    public static void main(String[] arguments) throws Exception {
        Standalone.main(arguments);
    }

    /** The JVM option that makes a node listen for {@link #endThread}. */
    public static String option(int port) {
        return "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port;
    }

    /**
     * @param thread a part of the thread's name
     */
    public static void endThread(int port, String thread) throws Exception {
        AttachingConnector sockets =
                Bootstrap.virtualMachineManager().attachingConnectors().stream()
                        .filter(each -> each.name().equals("com.sun.jdi.SocketAttach"))
                        .findFirst()
                        .orElseThrow();
        Map<String, Connector.Argument> to = sockets.defaultArguments();
        to.get("hostname").setValue("127.0.0.1");
        to.get("port").setValue(Integer.toString(port));
        VirtualMachine node = sockets.attach(to);
        try {
            ThreadReference target =
                    node.allThreads().stream()
                            .filter(each -> each.name().contains(thread))
                            .findFirst()
                            .orElseThrow(() -> new AssertionError("no thread is called " + thread));
            target.stop(errorIn(node));
        } finally {
            node.dispose();
        }
    }

    /**
     * For a node with its regular main class, uses a preallocated error that does not itself stop
     * the node.
     */
    private static ObjectReference errorIn(VirtualMachine node) {
        List<ReferenceType> here = node.classesByName(EndedThreads.class.getName());
        return here.isEmpty()
                ? node.classesByName(InternalError.class.getName())
                        .getFirst()
                        .instances(1)
                        .getFirst()
                : (ObjectReference)
                        here.getFirst().getValue(here.getFirst().fieldByName("END_OF_THREAD"));
    }
}
