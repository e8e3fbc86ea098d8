/**
 * The project's code rules that Biome cannot express. The others, such as the packages that each folder may
 * import, are in `.config/lint.json`. `tidy.test.ts` checks that each rule of both kinds detects a violation.
 */
import { posix } from 'node:path';
import lintConfig from '../.config/lint.json' with { type: 'json' };

type Rule = (path: string, text: string) => readonly string[];

/** The folders of `src` that each folder may import, besides itself and `base`. */
const allowedImports: Readonly<Record<string, string>> = {
  base: '',
  protocol: '',
  schema: '',
  host: '',
  commands: '',
  faults: 'protocol',
  broker: 'faults protocol',
  compression: 'protocol',
  registry: 'schema',
  kafkaFile: 'faults schema',
  messages: 'kafkaFile schema',
  diagnosis: 'protocol messages naming schema',
  naming: 'messages schema',
  flow: 'workspace/model diagnosis naming messages',
  scan: 'naming messages kafkaFile',
  workspace: 'scan naming messages schema',
  lint: 'workspace scan naming messages host',
  server: 'messages faults diagnosis broker registry protocol compression naming kafkaFile schema',
  package: 'workspace/workspaceIndex.ts diagnosis project server client host',
  client:
    'naming/derivedTopics.ts naming/findDeadLetterOwner.ts naming/pairDeadLetterTopics.ts diagnosis protocol compression messages kafkaFile schema',
  connection: 'workspace/settings client',
  run: 'faults diagnosis connection client messages kafkaFile schema',
  project:
    'workspace/settingsBundle.ts workspace/model flow diagnosis run connection client naming kafkaFile schema',
  clusters:
    'workspace/model workspace/files workspace/settingsBundle.ts diagnosis project connection client host naming',
  sidebar: 'workspace/model diagnosis commands clusters connection client naming schema',
  dashboard:
    'workspace/workspaceIndex.ts workspace/model flow faults diagnosis sidebar clusters project run client naming messages kafkaFile schema',
  learn: 'diagnosis commands dashboard clusters client messages',
  mcp: 'workspace faults diagnosis project lint host run connection client naming messages kafkaFile schema',
  cli: 'workspace mcp dashboard clusters host diagnosis project server lint run connection client naming messages kafkaFile schema',
  ui: 'workspace/workspaceIndex.ts workspace/model flow faults diagnosis commands learn dashboard sidebar clusters project run connection client host naming messages kafkaFile schema',
  'extension.ts': 'ui dashboard clusters run host',
  'extensionLauncher.ts': 'extension.ts',
};

/** The entries of lazy bundles that may import other folders than their own folder may. */
const bundleImports: Readonly<Record<string, string>> = { 'src/host/projectBundle.ts': 'project server' };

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
  'terminal',
  'project',
  'debug',
  'findings',
  'learn',
];

/** The only files outside `base` whose code the webview shares with the other front ends. */
const progressTexts = [
  'src/diagnosis/progress/describeProgress.ts',
  'src/diagnosis/history/describeDelivery.ts',
];

/** Files whose types, but not values, may be imported from the given folders. */
const typeBridges: Readonly<Record<string, readonly string[]>> = {
  'src/server/control.ts': [
    'host',
    'client',
    'mcp',
    'package',
    'project',
    'run',
    'clusters',
    'sidebar',
    'dashboard',
    'learn',
    'ui',
  ].map((folder) => `src/${folder}`),
  'src/workspace/control.ts': ['src/host', 'src/project', 'src/clusters', 'src/mcp', 'src/ui'],
  'src/dashboard/dashboardProtocol.ts': ['webview'],
  'src/dashboard/host/browserProtocol.ts': ['webview/browser'],
  'src/learn/learnProtocol.ts': ['webview/learn'],
};

/**
 * The folders and files with pure code. The lint configuration lists them in its `noRestrictedGlobals`
 * override.
 */
const purePaths = lintConfig.overrides
  .filter(({ linter }) => 'noRestrictedGlobals' in linter.rules.style)
  .flatMap(({ includes }) => includes.map((pattern) => pattern.replace('/**', '')));

const { lineWidth } = lintConfig.formatter;
const maxFunctionLines = 70;

export const findForbiddenImports: Rule = (path, text) =>
  findLocalImports(path, text)
    .filter(({ target, typeOnly }) => !isImportAllowed(path, target, typeOnly))
    .map(({ target }) => `${path} may not import ${target}`);

/**
 * Biome's `noRestrictedImports` does not check `import('package')` in a type, and a comment can suppress any
 * rule.
 */
export const findLintBypasses: Rule = (path, text) => {
  const inlineType = /\btypeof import\('[^.'][^']*'\)|\bimport\('[^.'][^']*'\)\.(?!then\b|catch\b)/g;
  const suppression =
    /biome-ignore\S* lint(?:\/\w+)?:|biome-ignore.*\/no(?:Restricted|Excessive|DefaultExport|(?:Const)?Enum|ExplicitAny|ReExportAll)/g;
  return [...withoutComments(text).matchAll(inlineType), ...text.matchAll(suppression)].map(
    ([match]) => `${path} bypasses a lint rule with ${match}`,
  );
};

/** Biome's `noRestrictedGlobals` covers whole globals, but not single members or keywords. */
export const findImpureCode: Rule = (path, text) => {
  if (!isPure(path)) return [];
  const forbidden = /\b(Date\.now|new Date\(\)|Math\.random|async\b|await\s)/g;
  return [...withoutComments(text).matchAll(forbidden)].map(
    ([match]) => `${path}: pure code may not use ${match}`,
  );
};

/** By default, VS Code closes an input box and discards its text when the focus moves. */
export const findDirectInputBoxes: Rule = (path, text) =>
  path !== 'src/ui/common/inputBox.ts' && /\bwindow\.(?:show|create)InputBox\b/.test(text)
    ? [`${path} must open its input box with ui/common/inputBox.ts`]
    : [];

export const findMissingHeader: Rule = (path, text) =>
  /^(?:#!.*\n)?(?:\/\*\*|\/\/)/.test(text) ? [] : [`${path} has no header comment`];

/** The formatter does not wrap comments. A `biome-ignore` comment must stay on one line. */
export const findWideComments: Rule = (path, text) =>
  text.split('\n').flatMap((line, index) => {
    const isWide = line.length > lineWidth && /^\s*(?:\/\*|\*|\/\/)(?! biome-ignore)/.test(line);
    return isWide ? [`${path}:${index + 1} has a comment that is wider than ${lineWidth} columns`] : [];
  });

/**
 * Complements Biome's `noExcessiveLinesPerFunction`, which does not count the lines inside template literals.
 * Relies on the formatter: a function ends at the first closing brace with the indentation of its first line.
 */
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

/**
 * Finds import cycles of any length between sibling folders, except inside `src/broker` and through type
 * bridges.
 */
export function findFolderCycles(files: ReadonlyMap<string, string>): string[] {
  const dependencies = new Map<string, Set<string>>();
  for (const [path, text] of files) {
    for (const { target, typeOnly } of findLocalImports(path, text)) {
      if (typeOnly && isTypeBridge(path, target)) continue;
      const [from, to] = findSiblingFolders(path, target);
      if (from === undefined || to === undefined || from.startsWith('src/broker/')) continue;
      dependencies.set(from, (dependencies.get(from) ?? new Set<string>()).add(to));
    }
  }
  const visited = new Set<string>();
  const visit = (folder: string, trail: readonly string[]): string[] => {
    if (trail.includes(folder)) return [[...trail.slice(trail.indexOf(folder)), folder].join(' > ')];
    if (visited.has(folder)) return [];
    visited.add(folder);
    return [...(dependencies.get(folder) ?? [])].flatMap((next) => visit(next, [...trail, folder]));
  };
  return [...dependencies.keys()].flatMap((folder) => visit(folder, []));
}

/**
 * Returns the two folders at which the paths diverge, or none if the folder of one file contains the other
 * file.
 */
function findSiblingFolders(...paths: [string, string]): string[] {
  const [from = [], to = []] = paths.map((path) => path.split('/').slice(0, -1));
  const depth = from.findIndex((name, index) => name !== to[index]);
  return depth < 0 || depth >= to.length
    ? []
    : [from, to].map((names) => names.slice(0, depth + 1).join('/'));
}

interface Import {
  /** The path of the imported file, relative to the repository. */
  readonly target: string;
  readonly typeOnly: boolean;
}

function findLocalImports(path: string, text: string): Import[] {
  const pattern =
    /^(?:import|export)\s+(type\s+)?(?:[\w*{}\s,$]+?\s+from\s+)?['"]([^'"\n]+)['"]|\bimport\(\s*['"]([^'"\n]+)['"]\s*\)/gm;
  return [...text.matchAll(pattern)].flatMap(([, type, named, dynamic]) => {
    const specifier = named ?? dynamic ?? '';
    if (!specifier.startsWith('.')) return [];
    return [{ target: posix.join(posix.dirname(path), specifier), typeOnly: type !== undefined }];
  });
}

function isTypeBridge(from: string, to: string): boolean {
  return typeBridges[to]?.some((folder) => isIn(from, folder)) ?? false;
}

function isImportAllowed(from: string, to: string, typeOnly: boolean): boolean {
  if (isIn(to, 'src/base')) return isPure(to) || !(isPure(from) || isIn(from, 'webview'));
  if (typeOnly && isTypeBridge(from, to)) return true;
  if (isIn(from, 'webview')) return isIn(to, 'webview') || progressTexts.includes(to);
  const [, fromFolder = '', fromLayer = ''] = from.split('/');
  const [root, toFolder = '', toLayer = ''] = to.split('/');
  if (root !== 'src') return false;
  if (fromFolder === 'ui' && toFolder === 'ui') {
    return uiLayers.includes(toLayer) && uiLayers.indexOf(toLayer) <= uiLayers.indexOf(fromLayer);
  }
  const allowed = bundleImports[from] ?? allowedImports[fromFolder];
  if (allowed === undefined || (isIn(from, 'src/workspace') && isPure(from) && !isPure(to))) return false;
  return [fromFolder, ...allowed.split(' ')].some((folder) => isIn(to, `src/${folder}`));
}

function isPure(path: string): boolean {
  return purePaths.some((folder) => isIn(path, folder));
}

function isIn(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder}/`);
}

function withoutComments(text: string): string {
  return text.replace(/\/\*[\s\S]*?\*\//g, '').replace(/(^|[^:'"`])\/\/.*$/gm, '$1');
}
