/** Interprets the program of a process. All paths in the results have forward slashes. */
import type { ClientProcess } from '../../cluster/diagnosis/connections/clientProcess.ts';
import type { LinkedRoot } from './flowInput.ts';

export interface Program {
  /** A Python module is a `script`, and a jar is a `binary`. */
  readonly kind: 'script' | 'class' | 'binary';
  /** The absolute path of the file. For a class, the end of its source file's path, without the extension. */
  readonly path: string;
  /** The last part of the path that is not generic: `orders` for `orders/src/main.js`. */
  readonly name?: string | undefined;
  readonly folder: string;
}

const kafkaTool = /(?:^|[/\\])(?:kcat|kafkacat|kaf|kafkactl|rpk)(?:\.exe)?$|\bkafka\.tools\./;
const toolPatterns = [
  kafkaTool,
  /(?:^|\/)(?:_?mocha|jest|vitest|pytest|unittest|rspec|testhost)(?:\.\w+)?$/,
  /node_modules\/(?:mocha|jest[\w-]*|vitest|tinypool|@?playwright)\//,
  /surefire|junit|testng|GradleWorkerMain/,
  /^(?:tests?|__tests__)\/|[._](?:test|spec)(?:\.\w+)?$|(?:^|\/)test_\w+\.py$/,
];
const scriptExtension = /\.(?:[cm]?[jt]s|py|rb|php|java)$/;
const binaryExtension = /\.(?:jar|war|dll|exe)$/;
const jarVersion = /-\d[^/]*(?=\.[jw]ar$)/;
const qualifiedName = /^\w+(?:\.[\w$]+)+$/;
/** Go's debugger builds `__debug_bin` with a random number. */
const genericName = /^(?:main|__main__|__debug_bin\d*|index|app|server|src|dist|build|out|lib|bin)$/;

export function isKafkaTool({ program = '' }: ClientProcess): boolean {
  return kafkaTool.test(program);
}

/** Returns true for a Kafka tool or a test runner. Its clients do not form one service. */
export function isToolProcess({ program = '' }: ClientProcess): boolean {
  return toolPatterns.some((pattern) => pattern.test(toForwardSlashes(program)));
}

/** Returns the name of an application's script, jar, main class or executable. */
export function findProgramName(process: ClientProcess): string | undefined {
  return isToolProcess(process) ? undefined : parseProgram(process)?.name;
}

export function parseProgram(
  process: ClientProcess,
  linkedRoots: readonly LinkedRoot[] = [],
): Program | undefined {
  if (process.program === undefined) return undefined;
  const folder = toWorkspacePath(process.folder ?? '', linkedRoots);
  let file = toWorkspacePath(process.program, linkedRoots);
  if (qualifiedName.test(file) && !scriptExtension.test(file) && !binaryExtension.test(file)) {
    const path = file.replaceAll('.', '/');
    if (/\/[A-Z][^/]*$/.test(path)) return { kind: 'class', path: `/${path}`, name: findName(path), folder };
    file = `${path}.py`;
  }
  const path = /^(?:\w:)?\//.test(file) ? file : `${folder}/${file}`;
  return { kind: scriptExtension.test(file) ? 'script' : 'binary', path, name: findName(path), folder };
}

export function toForwardSlashes(path: string): string {
  return path.replaceAll('\\', '/');
}

export function isInFolder(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder}/`);
}

/** Returns true for a binary such as `tmp/main`, which can be a build of any program in its folder. */
export function isGenericBinary({ kind, path }: Program): boolean {
  return kind === 'binary' && genericName.test(listSegments(path.toLowerCase()).at(-1) ?? '');
}

function toWorkspacePath(path: string, linkedRoots: readonly LinkedRoot[]): string {
  const link = linkedRoots.find(({ realPath }) => isInFolder(path, realPath));
  return toForwardSlashes(link === undefined ? path : link.root + path.slice(link.realPath.length));
}

function findName(path: string): string | undefined {
  return listSegments(path).findLast((segment) => segment !== '' && !genericName.test(segment));
}

function listSegments(path: string): readonly string[] {
  return path.replace(jarVersion, '').replace(scriptExtension, '').replace(binaryExtension, '').split('/');
}
