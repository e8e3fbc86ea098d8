import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;

/**
 * Calls every public method of the `Admin` client on the class path. Prints the client version and the result of each
 * call: `ok`, or the exception class. A method without arguments in `AdminCases` is printed as `uncalled`. Arguments:
 * bootstrap servers, name prefix.
 */
public class AdminMethods {
    private static final Pattern UNSERVED = Pattern.compile("does not support ([A-Z_]+)$");

    public static void main(String[] arguments) throws Exception {
        Map<String, Object> settings = Map.of(
            "bootstrap.servers", arguments[0], "default.api.timeout.ms", 20_000, "request.timeout.ms", 10_000, "enable.metrics.push", true);
        System.out.println(ClientVersion.read());
        var uncalled = Arrays.stream(Admin.class.getMethods()).collect(Collectors.toCollection(ArrayList::new));
        try (var admin = Admin.create(settings)) {
            for (var one : new AdminCases(admin, settings, arguments[1]).all()) {
                var outcomes = new TreeSet<String>();
                for (var method : methodsFor(one)) {
                    uncalled.remove(method);
                    outcomes.add(call(admin, method, one));
                }
                if (!outcomes.isEmpty()) System.out.println(one.call() + one.about() + ": " + String.join(" or ", outcomes));
            }
        }
        for (var method : uncalled) System.out.println(signature(method) + ": uncalled");
        // Producers with an open transaction still have running threads.
        System.exit(0);
    }

    /** Covers the overloads with and without options. */
    private static List<Method> methodsFor(AdminCases.Case one) {
        return Arrays.stream(Admin.class.getMethods())
            .filter(method -> signature(method).replaceFirst("(, )?\\w+Options\\)", ")").equals(one.call()))
            .toList();
    }

    private static boolean hasOptions(Method method) {
        var taken = method.getParameterTypes();
        return taken.length > 0 && taken[taken.length - 1].getSimpleName().endsWith("Options");
    }

    private static String signature(Method method) {
        return method.getName() + Arrays.stream(method.getParameterTypes()).map(Class::getSimpleName).collect(Collectors.joining(", ", "(", ")"));
    }

    private static String call(Admin admin, Method method, AdminCases.Case one) {
        var errors = new TreeSet<String>();
        try {
            var given = new ArrayList<>(List.of(one.arguments().make()));
            if (hasOptions(method)) given.add(method.getParameterTypes()[given.size()].getConstructor().newInstance());
            collectErrors(method.invoke(admin, given.toArray()), errors);
        } catch (Throwable error) {
            errors.add(nameOf(error));
        }
        return errors.isEmpty() ? "ok" : String.join("+", errors);
    }

    /** Waits for every future of a result. */
    private static void collectErrors(Object value, Collection<String> errors) throws Exception {
        if (value instanceof Throwable error) errors.add(nameOf(error));
        else if (value instanceof Admin another) another.close();
        else if (value instanceof Optional<?> optional) collectErrors(optional.orElse(null), errors);
        else if (value instanceof Map<?, ?> map) collectErrors(map.values(), errors);
        else if (value instanceof Collection<?> collection) for (var element : collection) collectErrors(element, errors);
        else if (value instanceof KafkaFuture<?> future) {
            try {
                collectErrors(future.get(), errors);
            } catch (ExecutionException error) {
                errors.add(nameOf(error));
            }
        } else if (value != null && value.getClass().getSimpleName().endsWith("Result")) {
            for (var accessor : value.getClass().getMethods()) {
                if (accessor.getDeclaringClass() != Object.class && accessor.getParameterCount() == 0) collectErrors(accessor.invoke(value), errors);
            }
        }
    }

    /** Adds the API name if the broker does not advertise the API. */
    private static String nameOf(Throwable error) {
        if ((error instanceof ExecutionException || error instanceof InvocationTargetException) && error.getCause() != null) return nameOf(error.getCause());
        var unserved = UNSERVED.matcher(String.valueOf(error.getMessage()));
        return error.getClass().getSimpleName() + (unserved.find() ? "(" + unserved.group(1) + ")" : "");
    }
}
