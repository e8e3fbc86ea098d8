import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.StepEvent;
import com.sun.jdi.request.StepRequest;
import java.util.ArrayList;
import java.util.List;

/**
 * Debugs a program through JDWP on loopback. Every stop suspends all threads.
 *
 * <p>The first argument lists the pauses in ms. "1500,1500+700" waits and continues at the first hit. At the
 * second hit, it waits, steps over a line, waits 700 ms and continues. The second argument is the breakpoint, as
 * "Class#method". The other arguments are those of `java`.
 */
public class ScriptedDebugger {
  public static void main(String[] args) throws Exception {
    var connector = Bootstrap.virtualMachineManager().listeningConnectors().stream()
        .filter(candidate -> candidate.transport().name().equals("dt_socket")).findFirst().orElseThrow();
    var listener = connector.defaultArguments();
    listener.get("localAddress").setValue("127.0.0.1");
    var port = connector.startListening(listener).replaceFirst(".*:", "");
    var command = new ArrayList<>(List.of("java", "-agentlib:jdwp=transport=dt_socket,address=127.0.0.1:" + port));
    command.addAll(List.of(args).subList(2, args.length));
    var program = new ProcessBuilder(command).inheritIO().start();
    Runtime.getRuntime().addShutdownHook(new Thread(program::destroyForcibly));
    var breakpoint = args[1].split("#");
    debug(connector.accept(listener), args[0].split(","), breakpoint[0], breakpoint[1]);
    System.exit(program.waitFor());
  }

  private static void debug(VirtualMachine vm, String[] pauses, String className, String method)
      throws InterruptedException {
    var requests = vm.eventRequestManager();
    // The first event reports the start, and leaves the program suspended.
    vm.eventQueue().remove();
    var loading = requests.createClassPrepareRequest();
    loading.addClassFilter(className);
    loading.enable();
    var type = resumeUntil(vm, ClassPrepareEvent.class).referenceType();
    requests.createBreakpointRequest(type.methodsByName(method).get(0).location()).enable();
    for (var pause : pauses) {
      var waitsMs = pause.split("\\+");
      var thread = resumeUntil(vm, BreakpointEvent.class).thread();
      Thread.sleep(Long.parseLong(waitsMs[0]));
      if (waitsMs.length == 1) continue;
      requests.createStepRequest(thread, StepRequest.STEP_LINE, StepRequest.STEP_OVER).enable();
      requests.deleteEventRequest(resumeUntil(vm, StepEvent.class).request());
      Thread.sleep(Long.parseLong(waitsMs[1]));
    }
    vm.dispose();
  }

  private static <T extends Event> T resumeUntil(VirtualMachine vm, Class<T> type) throws InterruptedException {
    vm.resume();
    var event = vm.eventQueue().remove().eventIterator().next();
    if (!type.isInstance(event)) throw new IllegalStateException("Expected a stop, but received " + event);
    return type.cast(event);
  }
}
