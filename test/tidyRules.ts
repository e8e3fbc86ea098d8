/** The house rules, each a function from a file's path and text to its faults; `tidy.test.ts` shows that each one bites. */
import { posix } from 'node:path';

type Rule = (path: string, text: string) => readonly string[];

/** The folders of `src` that each folder may import, besides itself and `base`. */
const allowedImports: Readonly<Record<string, string>> = {
  base: '',
  protocol: '',
  schema: '',
  host: '',
  commands: '',
  broker: 'protocol',
  compression: 'protocol',
  registry: 'schema',
  kafkaFile: 'schema',
  messages: 'kafkaFile schema',
  naming: 'messages',
  scan: 'naming kafkaFile',
  lint: 'scan naming host',
  server: 'broker registry protocol compression naming schema',
  package: 'host',
  client: 'protocol compression messages kafkaFile schema',
  connection: 'client',
  run: 'connection client messages kafkaFile schema',
  clusters: 'connection client host naming',
  sidebar: 'commands clusters connection client naming schema',
  dashboard: 'clusters run client messages kafkaFile schema',
  learn: 'commands dashboard clusters client messages',
  cli: 'server lint run connection client naming messages kafkaFile schema',
  ui: 'commands learn dashboard sidebar clusters run connection client host naming messages kafkaFile schema',
  'extension.ts': 'ui dashboard clusters run host',
};

/** The folders of `src/ui`, lowest first. Each may import the ones before it. */
const uiLayers = [
  'common',
  'commands',
  'clusters',
  'security',
  'activities',
  'naming',
  'schemas',
  'schemaFiles',
  'explorer',
  'code',
  'editor',
  'testing',
  'dashboard',
  'learn',
];

/** Files whose types, but not values, may be imported from the given folders. */
const typeBridges: Readonly<Record<string, readonly string[]>> = {
  'src/server/control.ts': ['host', 'package', 'run', 'clusters', 'sidebar', 'dashboard', 'learn', 'ui'].map(
    (folder) => `src/${folder}`,
  ),
  'src/lint/control.ts': ['src/host', 'src/ui'],
  'src/dashboard/panelProtocol.ts': ['webview'],
  'src/learn/learnProtocol.ts': ['webview/learn'],
};

/** Packages, and the folders that may import them. */
const packages: readonly (readonly [name: RegExp, folders: readonly string[]])[] = [
  [/^(vscode|@types\/vscode)$/, ['src/ui', 'src/extension.ts']],
  [/^@platformatic\/kafka/, []],
  [/^@vscode\/webview-ui-toolkit/, ['webview/controls.ts']],
  [/^@vscode\/tree-sitter-wasm$/, ['src/lint']],
  [/^iconv-lite$/, ['src/base']],
  [/^@bufbuild\/protobuf/, ['src/schema']],
  [/^(yaml|jsonc-parser|ignore)$/, ['src/naming', 'src/scan', 'src/lint', 'src/connection']],
  [/^@marcbachmann\/cel-js$/, ['src/messages']],
  [/^zod\/mini$/, ['src/dashboard', 'src/learn']],
  [/^zod/, []],
  [/^re2js$/, ['src/messages', 'src/broker', 'src/schema']],
  [
    /^node:buffer$/,
    [
      'src/cli',
      'src/messages',
      'src/server',
      'src/lint',
      'src/client',
      'src/compression',
      'src/ui',
      'src/base',
      'src/clusters',
      'src/dashboard',
      'src/run',
    ],
  ],
  [
    /^node:/,
    [
      'src/cli',
      'src/run',
      'src/host',
      'src/package',
      'src/server',
      'src/lint',
      'src/client',
      'src/connection',
      'src/compression',
      'src/base',
      'src/clusters',
      'src/dashboard',
      'src/learn',
      'src/ui',
      'src/extension.ts',
    ],
  ],
];

/** The files of `base` that pure code and the webview may import. The rules for pure code apply to them. */
const pureBase =
  'disposable duration emitter errors lineIndex localizer multimap partitionPoint properties textWidth words'
    .split(' ')
    .map((name) => `src/base/${name}.ts`);

const pure = [
  ...pureBase,
  'src/protocol',
  'src/broker',
  'src/naming',
  'src/scan',
  'src/kafkaFile',
  'src/messages',
  'src/schema',
  'src/registry',
];

const maxFileLines = 400;
const maxFunctionLines = 70;

export const findForbiddenImports: Rule = (path, text) =>
  importsOf(text).flatMap(({ specifier, typeOnly }) => {
    const forbidden = specifier.startsWith('.')
      ? !mayReach(path, posix.join(posix.dirname(path), specifier), typeOnly)
      : !mayUse(path, specifier);
    return forbidden ? [`${path} may not import ${specifier}`] : [];
  });

export const findForbiddenGlobals: Rule = (path, text) => {
  if (!isPure(path)) return [];
  const code = withoutComments(text);
  const forbidden =
    /\b(Date\.now|new Date\(\)|Math\.random|performance\.|Promise\b|async\b|await\s|setTimeout|setInterval|setImmediate|queueMicrotask|process\.(?!roles')|globalThis\.|require\()/g;
  return [...code.matchAll(forbidden)].map((match) => `${path}: pure code may not use ${match[0]}`);
};

export const findMissingHeader: Rule = (path, text) =>
  /^(?:#!.*\n)?(?:\/\*\*|\/\/)/.test(text) ? [] : [`${path} does not say what it is for`];

export const findLongFile: Rule = (path, text) => {
  const lines = text.split('\n').length;
  return lines > maxFileLines ? [`${path} has ${lines} lines: what is the second idea in it?`] : [];
};

/** By layout, which the formatter guarantees: a function ends at the brace that stands where its line began. */
export const findLongFunctions: Rule = (path, text) => {
  const lines = text.split('\n');
  return lines.flatMap((line, start) => {
    const opens =
      /^(\s*)(?!if|for|while|switch|return|describe|class|else|try|do|\})\S.*(\)|=>|: [\w<>[\]| ,'{}]+) \{$/.exec(
        line,
      );
    if (opens === null || /\b(interface|class|type|describe)\b/.test(line)) return [];
    const closing = new RegExp(`^${opens[1]}\\}`);
    const length = lines.slice(start + 1).findIndex((candidate) => closing.test(candidate)) + 2;
    return length > maxFunctionLines ? [`${path}:${start + 1} has a function of ${length} lines`] : [];
  });
};

export const findStyleFaults: Rule = (path, text) => {
  const code = withoutComments(text);
  const faults: readonly (readonly [RegExp, string])[] = [
    [/^export default/m, 'a default export'],
    [/[:<]\s*any\b|\bas any\b/, 'any'],
    [/^export \* from/m, 'a barrel export'],
    [/^\s*(?:export )?(?:const )?enum /m, 'an enum'],
  ];
  return faults.flatMap(([pattern, what]) => (pattern.test(code) ? [`${path} has ${what}`] : []));
};

interface Import {
  readonly specifier: string;
  readonly typeOnly: boolean;
}

function importsOf(text: string): Import[] {
  const pattern =
    /^(?:import|export)\s+(type\s+)?(?:[\w*{}\s,$]+?\s+from\s+)?['"]([^'"\n]+)['"]|\bimport\(\s*['"]([^'"\n]+)['"]\s*\)/gm;
  return [...text.matchAll(pattern)].map(([, type, named, dynamic]) => ({
    specifier: named ?? dynamic ?? '',
    typeOnly: type !== undefined,
  }));
}

function mayReach(from: string, to: string, typeOnly: boolean): boolean {
  if (isIn(to, 'src/base')) return pureBase.includes(to) || !(isPure(from) || isIn(from, 'webview'));
  if (typeOnly && typeBridges[to]?.some((folder) => isIn(from, folder))) return true;
  if (isIn(from, 'webview')) return isIn(to, 'webview');
  const [, fromFolder = '', fromLayer = ''] = from.split('/');
  const [root, toFolder = '', toLayer = ''] = to.split('/');
  if (root !== 'src') return false;
  if (fromFolder === 'ui' && toFolder === 'ui') {
    return uiLayers.includes(toLayer) && uiLayers.indexOf(toLayer) <= uiLayers.indexOf(fromLayer);
  }
  const allowed = allowedImports[fromFolder];
  return allowed !== undefined && [fromFolder, ...allowed.split(' ')].includes(toFolder);
}

function mayUse(path: string, name: string): boolean {
  if (pureBase.includes(path)) return false;
  const rule = packages.find(([pattern]) => pattern.test(name));
  if (rule !== undefined) return rule[1].some((folder) => isIn(path, folder));
  return !isPure(path);
}

function isPure(path: string): boolean {
  return pure.some((folder) => isIn(path, folder));
}

function isIn(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder}/`);
}

function withoutComments(text: string): string {
  return text.replace(/\/\*[\s\S]*?\*\//g, '').replace(/(^|[^:'"`])\/\/.*$/gm, '$1');
}
