/** Detects on Linux when a debugger attaches or detaches. Synchronous reads need the least CPU time. */
import { readdirSync, readFileSync } from 'node:fs';
import { getRuntime } from './findProgram.ts';
import type { DebuggerCheck, ProcessLaunch } from './processSource.ts';

/** The remaining names are read by the next checks. */
const maxNameReads = 500;
/** Linux lists threads from the oldest. In the first check, only the last ones count as new. */
const newThreadCount = 16;
/** The JDWP agent has this thread only while a debugger is attached. Linux truncates names to 15 bytes. */
const debuggerThread = 'JDWP Command Re';

interface ThreadName {
  readonly name: string;
  /** A new thread briefly has its parent's name, so two checks read its name. */
  readonly isConfirmed: boolean;
}

export function createProcDebuggerCheck(
  pid: number,
  launch: ProcessLaunch,
  atLaunch: boolean | undefined,
): DebuggerCheck {
  const check =
    getRuntime(launch) === 'java' ? createJvmCheck(pid, atLaunch) : createTracerCheck(pid, atLaunch);
  return () => {
    try {
      return check();
    } catch {
      // The process has ended, or is protected.
      return undefined;
    }
  };
}

/** Delve, GDB and LLDB use ptrace. Other debuggers do not, so only the end of a trace is evidence. */
function createTracerCheck(pid: number, atLaunch: boolean | undefined): DebuggerCheck {
  let wasTraced = false;
  return () => {
    const isTraced = /^TracerPid:\s*[1-9]/m.test(readFileSync(`/proc/${pid}/status`, 'utf8'));
    wasTraced ||= isTraced;
    return wasTraced ? isTraced : atLaunch;
  };
}

function createJvmCheck(pid: number, atLaunch: boolean | undefined): DebuggerCheck {
  let threads: ReadonlyMap<string, ThreadName> = new Map();
  return () => {
    const threadIds = readdirSync(`/proc/${pid}/task`);
    threads = updateNames(pid, threadIds, threads);
    const names = [...threads.values()].map(({ name }) => name);
    if (names.includes(debuggerThread)) return true;
    if (threads.size < threadIds.length) return undefined;
    if (names.some((name) => name.startsWith('JDWP '))) return false;
    // Some JVMs do not report their thread names to Linux.
    const hasThreadNames = names.includes('VM Thread');
    return atLaunch ?? (hasThreadNames ? false : undefined);
  };
}

function updateNames(
  pid: number,
  threadIds: readonly string[],
  previous: ReadonlyMap<string, ThreadName>,
): ReadonlyMap<string, ThreadName> {
  const threads = new Map<string, ThreadName>();
  const oldThreadCount = previous.size === 0 ? threadIds.length - newThreadCount : 0;
  let readCount = 0;
  for (const threadId of threadIds) {
    let thread = previous.get(threadId);
    if (!thread?.isConfirmed && readCount < maxNameReads) {
      readCount++;
      const isConfirmed = thread !== undefined || threads.size < oldThreadCount;
      thread = { name: readName(pid, threadId), isConfirmed };
    }
    if (thread !== undefined) threads.set(threadId, thread);
  }
  return threads;
}

function readName(pid: number, threadId: string): string {
  try {
    return readFileSync(`/proc/${pid}/task/${threadId}/comm`, 'utf8').trimEnd();
  } catch {
    // The thread has ended.
    return '';
  }
}
