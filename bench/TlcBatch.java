import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Arrays;

/** Runs TLC on many projects in one JVM: {@code java TlcBatch.java CLASSPATH FOLDER...}. */
public class TlcBatch {
    public static void main(String[] arguments) throws Exception {
        var jars = new ArrayList<URL>();
        for (String jar : arguments[0].split(File.pathSeparator)) {
            jars.add(new File(jar).toURI().toURL());
        }
        System.setProperty("java.class.path", arguments[0]);
        for (String folder : Arrays.copyOfRange(arguments, 1, arguments.length)) {
            System.out.println("\nPROJECT " + folder);
            System.setProperty("TLA-Library", folder + "/lib" + File.pathSeparator + folder + "/more");
            // TLC keeps its state in static fields, so each project needs its own classes.
            try (var loader = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
                check(loader, folder);
            } catch (ReflectiveOperationException error) {
                error.printStackTrace(System.out);
            }
        }
        System.exit(0);
    }

    /** Evaluates the invariants in the initial state. This needs no threads and no files for states. */
    private static void check(ClassLoader loader, String folder) throws ReflectiveOperationException {
        Thread.currentThread().setContextClassLoader(loader);
        loader.loadClass("util.ToolIO").getMethod("setUserDir", String.class).invoke(null, folder);
        loader.loadClass("tlc2.util.FP64").getMethod("Init").invoke(null);
        Object tool = loader.loadClass("tlc2.tool.impl.FastTool")
            .getConstructor(String.class, String.class).newInstance("Main", "Main");
        Class<?> type = loader.loadClass("tlc2.tool.ITool");
        Object states = type.getMethod("getInitStates").invoke(tool);
        Object state = states.getClass().getMethod("elementAt", int.class).invoke(states, 0);
        var isValid = type.getMethod("isValid", loader.loadClass("tlc2.tool.Action"),
            loader.loadClass("tlc2.tool.TLCState"));
        for (Object invariant : (Object[]) type.getMethod("getInvariants").invoke(tool)) {
            isValid.invoke(tool, invariant, state);
        }
    }
}
