/** Finds the program of a process. In case of doubt there is none, because an argument can be a secret. */
import { basename } from 'node:path';
import { findJavaProgram } from './findJavaProgram.ts';
import { findProgramFile, shortenProgramPath } from './findProgramFile.ts';
import type { ProcessLaunch } from './processSource.ts';
import { listPossibleOptions, type OptionSyntax, skipOptions } from './skipOptions.ts';

const nodeSyntax: OptionSyntax = {
  complete:
    /^--((?!eval=|print=)[\w-]+=|no-|(inspect(-brk|-wait)?|watch|enable-source-maps|expose[-_]gc|preserve-symlinks|trace-(warnings|deprecation)|experimental-(\w+-types|vm-modules|network-inspection))?$)/,
  withValue:
    /^(-[rC]|--(require|import|(experimental-)?loader|conditions|env-file(-if-exists)?|watch-path|disable-warning))$/,
};
const pythonSyntax: OptionSyntax = { complete: /^-([bBdEiIOPqsSuv]+$|[WX].)/, withValue: /^-[WX]$/ };
const pythonDebugger = /(^|\/)(debugpy|pydevd\.py)$/;
const otherSyntax: OptionSyntax = {
  complete: /^(run|exec|-A|--allow-.+|--watch|--hot)$/,
  withValue: /^-[Ir]$/,
};

export async function findProgram(launch: ProcessLaunch): Promise<string | undefined> {
  const { executable, args, folder } = launch;
  const name = getExecutableName(launch);
  const runtime = getRuntime(launch);
  if (runtime === 'java') return await findJavaProgram(launch);
  if (runtime === 'python') return await findPythonProgram(launch);
  if (runtime === 'node') return await findNodeProgram(launch);
  if (/^(dotnet|bun|deno|ruby|php|perl)[\d.]*$/.test(name))
    return await findProgramFile(skipOptions(args, otherSyntax)[0] ?? '', folder);
  // `go run` builds into a temporary folder or its cache.
  if (/\/go-build\d*\//.test(executable)) return basename(executable);
  return shortenProgramPath(executable, folder);
}

export function getExecutableName({ executable }: ProcessLaunch): string {
  return basename(executable.toLowerCase(), '.exe');
}

export function getRuntime(launch: ProcessLaunch): 'java' | 'python' | 'node' | 'other' {
  const name = getExecutableName(launch);
  if (/^javaw?$/.test(name)) return 'java';
  if (/^(pythonw?|pypy)[\d.]*t?$/.test(name)) return 'python';
  return /^node(js)?$/.test(name) ? 'node' : 'other';
}

export function listNodeOptions({ args }: ProcessLaunch): readonly string[] {
  return listPossibleOptions(args, nodeSyntax);
}

/** Searches all arguments, because the debugger's path can be split at spaces. */
export function hasPythonDebugger({ args }: ProcessLaunch): boolean {
  return args.some((argument) => pythonDebugger.test(argument));
}

async function findNodeProgram({ args, folder }: ProcessLaunch): Promise<string | undefined> {
  const [script = '', ...rest] = skipOptions(args, nodeSyntax);
  // ts-node runs the script in its own process. tsx starts a new process with `--import`.
  if (/\/ts-node(\/dist\/bin\.js)?$/.test(script))
    return await findProgramFile(skipOptions(rest, nodeSyntax)[0] ?? '', folder);
  return await findProgramFile(script, folder, ['', '.js', '.ts']);
}

async function findPythonProgram({ args, folder }: ProcessLaunch): Promise<string | undefined> {
  const operands = skipOptions(args, pythonSyntax);
  const isModule = /^-[BOu]*m$/.test(operands[0] ?? '');
  const [target = '', ...rest] = operands.slice(isModule ? 1 : 0);
  const name = basename(target);
  if (/^(uvicorn|gunicorn|hypercorn|daphne)$/.test(name)) return await findServedModule(rest, folder);
  if (pythonDebugger.test(target)) return undefined;
  if (!isModule) return await findProgramFile(target, folder);
  return /^[\w.]+$/.test(target) ? target : undefined;
}

/** Returns the module of a web server's `module:application` argument, if its file exists. */
async function findServedModule(
  args: readonly string[],
  folder: string | undefined,
): Promise<string | undefined> {
  const [application = ''] = skipOptions(args, {
    complete: /^-/,
    withValue: /^(-\w|--(?!no-|(reload|preload|factory|proxy-headers)$)[\w-]+)$/,
  });
  const moduleName = /^(\w[\w.]*)(:|$)/.exec(application)?.[1] ?? '';
  const file = await findProgramFile(moduleName.replaceAll('.', '/'), folder, ['.py', '/__init__.py']);
  return file === undefined ? undefined : moduleName;
}
