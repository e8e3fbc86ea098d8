/** Decides whether a process may have a debugger, from the way in which it was started. */
import { listJavaOptions } from './findJavaProgram.ts';
import { getExecutableName, getRuntime, hasPythonDebugger, listNodeOptions } from './findProgram.ts';
import type { ProcessLaunch } from './processSource.ts';

const jdwpOption = /^-(agentlib:jdwp|Xrunjdwp|agentpath:.*jdwp)\b/;
const inspectOption = /^--inspect(-brk|-wait)?(=|$)/;

/**
 * Returns undefined if it is unknown. The arguments never prove that there is no debugger, because the
 * environment or the program itself can enable one.
 */
export async function detectDebugger(launch: ProcessLaunch): Promise<boolean | undefined> {
  if (await isDebugLaunch(launch)) return true;
  const { libraries = [] } = launch;
  if (libraries.some((name) => /^(lib)?jdwp\./i.test(name))) return true;
  // A JVM can load the JDWP agent only at startup.
  if (getRuntime(launch) === 'java' && libraries.some((name) => /^(lib)?jvm\./i.test(name))) return false;
  return undefined;
}

async function isDebugLaunch(launch: ProcessLaunch): Promise<boolean> {
  switch (getRuntime(launch)) {
    case 'java':
      return (await listJavaOptions(launch)).some((option) => jdwpOption.test(option));
    case 'node':
      return listNodeOptions(launch).some((option) => inspectOption.test(option));
    case 'python':
      return hasPythonDebugger(launch);
    default:
      // `dlv debug` builds an executable with this name.
      return getExecutableName(launch).startsWith('__debug_bin');
  }
}
