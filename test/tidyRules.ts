/**
 * The project's code rules that Biome cannot express. The others, such as the packages that each folder may
 * import, are in `.config/lint.json`. `tidy.test.ts` checks that each rule of both kinds detects a violation.
 */
import { posix } from 'node:path';
import lintConfig from '../.config/lint.json' with { type: 'json' };
import manifest from '../package.json' with { type: 'json' };

type Rule = (path: string, text: string) => readonly string[];

/** The folders of `src` that each folder may import, besides itself and `base`. */
const allowedImports: Readonly<Record<string, readonly string[]>> = {
  base: [],
  'formats/protocol': [],
  'formats/schema': [],
  'formats/faults': ['formats/protocol'],
  'formats/compression': ['formats/protocol'],
  'formats/kafkaFile': ['formats/faults', 'formats/schema'],
  'formats/messages': ['formats/kafkaFile', 'formats/schema'],
  'formats/naming': ['formats/messages', 'formats/schema'],
  'cluster/broker': ['cluster/removalCause.ts', 'formats/faults', 'formats/protocol'],
  'cluster/registry': ['formats/schema'],
  'cluster/diagnosis': [
    'cluster/removalCause.ts',
    'formats/messages',
    'formats/naming',
    'formats/protocol',
    'formats/schema',
  ],
  'cluster/server': [
    'cluster/broker',
    'cluster/diagnosis',
    'cluster/registry',
    'formats/compression',
    'formats/faults',
    'formats/kafkaFile',
    'formats/messages',
    'formats/naming',
    'formats/protocol',
    'formats/schema',
  ],
  'analysis/scan': ['formats/kafkaFile', 'formats/messages', 'formats/naming', 'formats/schema/exactJson.ts'],
  'analysis/workspace': ['analysis/scan', 'formats/messages', 'formats/naming', 'formats/schema'],
  client: [
    'cluster/diagnosis',
    'formats/compression',
    'formats/faults',
    'formats/kafkaFile',
    'formats/messages',
    'formats/naming/derivedTopics.ts',
    'formats/naming/findDeadLetterOwner.ts',
    'formats/naming/pairDeadLetterTopics.ts',
    'formats/naming/verbs.ts',
    'formats/protocol',
    'formats/schema',
  ],
  'services/threads': [],
  'services/flow': ['analysis/workspace/model', 'cluster/diagnosis', 'formats/messages', 'formats/naming'],
  'services/lint': [
    'services/threads',
    'analysis/scan',
    'analysis/workspace',
    'formats/messages',
    'formats/naming',
  ],
  'services/rename': ['analysis/workspace', 'formats/messages', 'formats/naming'],
  'services/savedClusters': ['client', 'analysis/workspace/settings'],
  'services/run': [
    'services/savedClusters',
    'client',
    'cluster/diagnosis',
    'formats/faults',
    'formats/kafkaFile',
    'formats/messages',
    'formats/schema',
  ],
  'services/project': [
    'services/admin',
    'services/flow',
    'services/run',
    'services/savedClusters',
    'client',
    'analysis/workspace/model',
    'analysis/workspace/settingsBundle.ts',
    'cluster/diagnosis',
    'formats/messages',
    'formats/kafkaFile',
    'formats/naming',
    'formats/schema',
  ],
  'services/admin': ['client', 'cluster/diagnosis', 'formats/naming', 'formats/protocol'],
  'services/outcomes': [
    'services/clusters',
    'services/project',
    'client',
    'cluster/diagnosis',
    'formats/naming',
  ],
  'services/clusters': [
    'services/admin',
    'services/project',
    'services/savedClusters',
    'services/threads',
    'client',
    'analysis/workspace/files',
    'analysis/workspace/model',
    'analysis/workspace/settingsBundle.ts',
    'cluster/diagnosis',
    'formats/naming',
  ],
  'views/commands': [],
  'views/sidebar': [
    'views/commands',
    'services/admin',
    'services/clusters',
    'services/savedClusters',
    'client',
    'analysis/workspace/model',
    'cluster/diagnosis',
    'formats/naming',
    'formats/schema',
  ],
  'views/dashboard': [
    'views/sidebar',
    'services/admin',
    'services/clusters',
    'services/flow',
    'services/outcomes',
    'services/project',
    'services/run',
    'client',
    'analysis/workspace/model',
    'analysis/workspace/workspaceIndex.ts',
    'cluster/diagnosis',
    'formats/faults',
    'formats/kafkaFile',
    'formats/messages',
    'formats/naming',
    'formats/schema',
  ],
  'views/learn': [
    'services/admin',
    'views/commands',
    'views/dashboard',
    'services/clusters',
    'client',
    'cluster/diagnosis',
    'formats/messages',
    'formats/naming',
  ],
  package: [
    'services/project',
    'services/threads',
    'client',
    'analysis/workspace/workspaceIndex.ts',
    'cluster/diagnosis',
    'cluster/server',
  ],
  mcp: [
    'services/clusters',
    'services/lint',
    'services/project',
    'services/run',
    'services/savedClusters',
    'services/threads',
    'client',
    'analysis/workspace',
    'cluster/diagnosis',
    'formats/faults',
    'formats/kafkaFile',
    'formats/messages',
    'formats/naming',
    'formats/schema',
  ],
  cli: [
    'mcp',
    'views/dashboard',
    'services/admin',
    'services/clusters',
    'services/flow',
    'services/lint',
    'services/outcomes',
    'services/project',
    'services/rename',
    'services/run',
    'services/savedClusters',
    'services/threads',
    'client',
    'analysis/workspace',
    'cluster/diagnosis',
    'cluster/server',
    'formats/kafkaFile',
    'formats/messages',
    'formats/naming',
    'formats/schema',
  ],
  editor: [
    'views/commands',
    'views/dashboard',
    'views/learn',
    'views/sidebar',
    'services/admin',
    'services/clusters',
    'services/flow',
    'services/project',
    'services/rename',
    'services/run',
    'services/savedClusters',
    'services/threads',
    'client',
    'analysis/workspace/model',
    'analysis/workspace/workspaceIndex.ts',
    'cluster/diagnosis',
    'formats/faults',
    'formats/kafkaFile',
    'formats/messages',
    'formats/naming',
    'formats/schema',
  ],
  'extension.ts': [
    'editor',
    'views/dashboard',
    'services/clusters',
    'services/run',
    'services/savedClusters',
    'services/threads',
  ],
  'extensionLauncher.ts': ['extension.ts'],
};

/** The entries of lazy bundles that may import other folders than their own folder may. */
const bundleImports: Readonly<Record<string, readonly string[]>> = {
  'src/services/threads/projectBundle.ts': ['services/project', 'cluster/server'],
};

/** The folders of `src/editor`, lowest first. Each may import the ones before it. */
const editorLayers = [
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
  'kafkaFiles',
  'testing',
  'dashboard',
  'terminal',
  'project',
  'debug',
  'findings',
  'learn',
];

/** The only files outside `base` whose code the webview shares with the other front ends. */
const sharedTexts = [
  'src/cluster/diagnosis/progress/describeHold.ts',
  'src/cluster/diagnosis/describeLimitStatus.ts',
  'src/cluster/diagnosis/describeRemoval.ts',
  'src/cluster/diagnosis/progress/describeProgress.ts',
  'src/cluster/diagnosis/history/describeDelivery.ts',
  'src/cluster/diagnosis/history/describeOutcome.ts',
  'src/cluster/diagnosis/history/describeReader.ts',
  'src/cluster/diagnosis/history/judgeOutcome.ts',
  'src/services/outcomes/describeMessageProgress.ts',
  'src/views/dashboard/groups/describeRejoinWait.ts',
  'src/views/dashboard/groups/isIdle.ts',
  'src/views/dashboard/progress/summarizeSend.ts',
  'src/views/dashboard/publish/findOriginalPartition.ts',
  'src/views/dashboard/publish/replaceIds.ts',
  'src/formats/messages/ids/places.ts',
  'src/formats/messages/filter/describeFilterWarning.ts',
  'src/formats/naming/derivedTopics.ts',
];

/** Files whose types, but not values, may be imported from the given folders. */
const typeBridges: Readonly<Record<string, readonly string[]>> = {
  'src/cluster/server/clusterChanges.ts': ['src/services'],
  'src/cluster/server/control.ts': [
    'services/threads',
    'client',
    'mcp',
    'package',
    'services/project',
    'services/run',
    'services/clusters',
    'views/sidebar',
    'views/dashboard',
    'views/learn',
    'editor',
  ].map((folder) => `src/${folder}`),
  'src/analysis/workspace/control.ts': [
    'src/services/threads',
    'src/services/project',
    'src/services/clusters',
    'src/mcp',
    'src/editor',
  ],
  'src/views/dashboard/dashboardProtocol.ts': ['webview'],
  'src/views/dashboard/host/browserProtocol.ts': ['webview/browser'],
  'src/views/learn/learnProtocol.ts': ['webview/learn'],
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

/** A direct prompt discards its text when the focus moves, and the next prompt can lose the focus. */
export const findDirectPrompts: Rule = (path, text) =>
  path !== 'src/editor/common/quickInputs.ts' &&
  /\b(?:show|create)(?:InputBox|QuickPick|WorkspaceFolderPick)\b/.test(text)
    ? [`${path} must open its prompt with editor/common/quickInputs.ts`]
    : [];

const noticeFiles = ['src/editor/common/showNotice.ts', 'src/editor/common/progress.ts'];

/** A direct call does not escape its text, so a name could become a link or an icon. */
export const findDirectNotices: Rule = (path, text) => {
  const showsText =
    /\bshow(?:Information|Warning|Error)Message\b|\bsetStatusBarMessage\b|\bwindow\.withProgress\b/.test(
      text,
    );
  const setsItemText = text.includes('StatusBarItem') && /\.text\s+=\s/.test(text);
  if (noticeFiles.includes(path) || !(showsText || setsItemText)) return [];
  return [`${path} must show its text with editor/common/showNotice.ts or progress.ts`];
};

/** By default, VS Code opens a file in the active group, even if that shows the dashboard. */
export const findDirectEditors: Rule = (path, text) =>
  path !== 'src/editor/common/openEditor.ts' &&
  /\bwindow\.showTextDocument\b|'vscode\.(?:open|diff)'/.test(text)
    ? [`${path} must open its editor with editor/common/openEditor.ts`]
    : [];

const undeclaredStatePatterns: readonly RegExp[] = [
  /^(?:export )?(?:let|var) (\w+)/gm,
  /^(?:export )?const (\w+)(?:: [^=]+)? =\s+(?:[[{][^;(]*?)?(?<![.\w])signal[<(]/gm,
  /^(?:export )?const (\w+)(?:: (?![Rr]eadonly)[^=]+)? =\s+(?:new (?:Map|Set)\b|\[\];|\{\};)/gm,
];

/** State without a lifetime is left over when the user selects another cluster or topic. */
export const findUndeclaredState: Rule = (path, text) =>
  undeclaredStatePatterns
    .flatMap((pattern) => [...text.matchAll(pattern)])
    .map(([, name]) => `${path} must create ${name} with a lifetime of webview/page/lifetime.ts`);

/**
 * A test may only raise Mocha's timeout, or turn it off with 0. A lower timeout fails on a busy machine, and an
 * equal one would not follow a change of the default. Checks numbers, and constants of the same file.
 */
export const findLowTestTimeouts: Rule = (path, text) => {
  const defaultMs = manifest.mocha.timeout;
  return [...text.matchAll(/(?:\bthis|\))\s*\.timeout\((\w+)\)/g)].flatMap(([, argument = '']) => {
    const constant = new RegExp(`\\bconst ${argument} = ([\\d_]+);`).exec(text)?.[1];
    const timeoutMs = Number((constant ?? argument).replaceAll('_', ''));
    const isLow = timeoutMs > 0 && timeoutMs <= defaultMs;
    return isLow ? [`${path} sets a timeout of ${timeoutMs} ms, but the default is ${defaultMs} ms`] : [];
  });
};

/** Without `await`, a test passes before its property has run. */
export const findUnawaitedProperties: Rule = (path, text) =>
  /(?<!await )\b(?:fc|fastCheck)\.assert\(/.test(text) ? [`${path} does not await a property`] : [];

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
 * Finds import cycles of any length between sibling folders, except inside `src/cluster/broker` and through type
 * bridges.
 */
export function findFolderCycles(files: ReadonlyMap<string, string>): string[] {
  const dependencies = new Map<string, Set<string>>();
  for (const [path, text] of files) {
    for (const { target, typeOnly } of findLocalImports(path, text)) {
      if (typeOnly && isTypeBridge(path, target)) continue;
      const [from, to] = findSiblingFolders(path, target);
      if (from === undefined || to === undefined || from.startsWith('src/cluster/broker/')) continue;
      dependencies.set(from, (dependencies.get(from) ?? new Set<string>()).add(to));
    }
  }
  return findCycles(dependencies);
}

/** Finds import cycles of any length between the given files. Type imports count too. */
export function findFileCycles(files: ReadonlyMap<string, string>): string[] {
  const listTargets = (path: string, text: string): string[] =>
    findLocalImports(path, text).map(({ target }) => target);
  return findCycles(new Map([...files].map(([path, text]) => [path, listTargets(path, text)])));
}

function findCycles(dependencies: ReadonlyMap<string, Iterable<string>>): string[] {
  const visited = new Set<string>();
  const visit = (path: string, trail: readonly string[]): string[] => {
    if (trail.includes(path)) return [[...trail.slice(trail.indexOf(path)), path].join(' > ')];
    if (visited.has(path)) return [];
    visited.add(path);
    return [...(dependencies.get(path) ?? [])].flatMap((next) => visit(next, [...trail, path]));
  };
  return [...dependencies.keys()].flatMap((path) => visit(path, []));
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

export function findLocalImports(path: string, text: string): Import[] {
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
  if (isIn(from, 'webview')) return isIn(to, 'webview') || sharedTexts.includes(to);
  const [, fromFolder = '', fromLayer = ''] = from.split('/');
  const [root, toFolder = '', toLayer = ''] = to.split('/');
  if (root !== 'src') return false;
  if (fromFolder === 'editor' && toFolder === 'editor') {
    return editorLayers.includes(toLayer) && editorLayers.indexOf(toLayer) <= editorLayers.indexOf(fromLayer);
  }
  const ownFolder = fromFolder in allowedImports ? fromFolder : `${fromFolder}/${fromLayer}`;
  const allowed = bundleImports[from] ?? allowedImports[ownFolder];
  if (allowed === undefined || (isIn(from, 'src/analysis/workspace') && isPure(from) && !isPure(to)))
    return false;
  return [ownFolder, ...allowed].some((folder) => isIn(to, `src/${folder}`));
}

function isPure(path: string): boolean {
  return purePaths.some((folder) => isIn(path, folder));
}

function isIn(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder}/`);
}

export function withoutComments(text: string): string {
  return text.replace(/\/\*[\s\S]*?\*\//g, '').replace(/(^|[^:'"`])\/\/.*$/gm, '$1');
}
