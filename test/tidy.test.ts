/** Applies the project's code rules to the sources, and checks that each rule detects a violation. */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { findSchemaChoices } from './schemaRules.ts';
import { findSelectionUses } from './selectionRules.ts';
import {
  findDirectEditors,
  findDirectNotices,
  findDirectPrompts,
  findFileCycles,
  findFolderCycles,
  findForbiddenImports,
  findImpureCode,
  findLintBypasses,
  findLocalImports,
  findLongFunctions,
  findLowTestTimeouts,
  findMissingHeader,
  findUnawaitedProperties,
  findUndeclaredState,
  findWideComments,
} from './tidyRules.ts';
import { findWritesOutsideActions } from './writeRules.ts';

const root = join(import.meta.dirname, '..');
const sources = globSync('{src,webview,test}/**/*.ts', { cwd: root }).map((path) =>
  path.replaceAll('\\', '/'),
);
const read = (path: string): string => readFileSync(join(root, path), 'utf8');

describe('project code rules', () => {
  const rules = [
    {
      name: 'folders import only their allowed dependencies',
      rule: findForbiddenImports,
      paths: /^(src|webview)\//,
    },
    {
      name: 'pure code uses no clock, randomness or async function',
      rule: findImpureCode,
      paths: /^src\//,
    },
    { name: 'every file starts with a header comment', rule: findMissingHeader, paths: /^(src|webview)\// },
    { name: 'only an action sends its writing request', rule: findWritesOutsideActions, paths: /^src\// },
    { name: "one function chooses a topic's schema", rule: findSchemaChoices, paths: /^src\// },
    { name: 'a command cannot read the selection', rule: findSelectionUses, paths: /^src\/editor\// },
    { name: 'only one file opens prompts', rule: findDirectPrompts, paths: /^src\// },
    { name: 'every notification is escaped', rule: findDirectNotices, paths: /^src\// },
    { name: 'files do not cover the dashboard', rule: findDirectEditors, paths: /^src\// },
    { name: 'module-level state has a lifetime', rule: findUndeclaredState, paths: /^webview\// },
    { name: 'comments fit the line width', rule: findWideComments, paths: /^(src|webview)\// },
    {
      name: 'functions do not exceed the maximum length',
      rule: findLongFunctions,
      paths: /^(src|webview)\//,
    },
    { name: 'no code bypasses the lint rules', rule: findLintBypasses, paths: /^(src|webview)\// },
    // This file contains the examples of violations.
    {
      name: 'tests only raise their timeout',
      rule: findLowTestTimeouts,
      paths: /^test\/(?!tidy\.test)/,
    },
    { name: 'tests await their properties', rule: findUnawaitedProperties, paths: /^test\/(?!tidy\.test)/ },
  ];
  for (const { name, rule, paths } of rules) {
    it(name, () => {
      const violations = sources.filter((path) => paths.test(path)).flatMap((path) => rule(path, read(path)));
      assert.deepEqual(violations, []);
    });
  }

  it('finds no import cycles between sibling folders', () => {
    const paths = sources.filter((path) => /^(src|webview)\//.test(path));
    assert.deepEqual(findFolderCycles(new Map(paths.map((path) => [path, read(path)]))), []);
  });

  it('finds no import cycle through a file of analysis/scan/code', () => {
    const paths = sources.filter((path) => path.startsWith('src/analysis/scan/'));
    const cycles = findFileCycles(new Map(paths.map((path) => [path, read(path)])));
    assert.deepEqual(
      cycles.filter((cycle) => cycle.includes('src/analysis/scan/code/')),
      [],
    );
  });
});

describe('the diagram in src/README.md', () => {
  const rows = read('src/README.md').match(/^│.*│/gm) ?? [];
  const findRow = (path: string): number => rows.findIndex((row) => row.includes(` ${path.split('/')[1]}/ `));
  const paths = sources.filter((path) => /^src\/[^/]+\//.test(path));

  it('shows every top folder', () => {
    const missing = paths.filter((path) => findRow(path) === -1);
    assert.deepEqual(missing, []);
  });

  it('has no folder that imports from a higher row', () => {
    const upwardImports = paths.flatMap((path) =>
      findLocalImports(path, read(path))
        .filter(({ target }) => findRow(target) < findRow(path))
        .map(({ target }) => `${path} imports ${target}`),
    );
    assert.deepEqual(upwardImports, []);
  });
});

describe('violations of the code rules', () => {
  const itReports = (name: string, violations: readonly string[]): void => {
    it(name, () => assert.notEqual(violations.length, 0));
  };
  itReports(
    'reports a direct notification',
    findDirectNotices('src/editor/a.ts', 'window.showErrorMessage(a);'),
  );
  itReports(
    'reports a direct text of a status bar item',
    findDirectNotices('src/editor/a.ts', 'const a = createStatusBarItem(); a.text = b;'),
  );
  itReports(
    'reports a file that could select a cluster',
    findSelectionUses('src/editor/code/a.ts', "import type { A } from '../clusters/windowClusters.ts';"),
  );
  itReports(
    'reports a command that reads the selection',
    findSelectionUses(
      'src/editor/code/a.ts',
      "import type { A } from '../commands/register.ts'; b.clusters;",
    ),
  );
  itReports(
    'reports an import of the server by the broker',
    findForbiddenImports('src/cluster/broker/a.ts', "import '../server/server.ts';"),
  );
  itReports(
    'reports an import of the broker by the protocol',
    findForbiddenImports('src/formats/protocol/a.ts', "import '../../cluster/broker/cluster.ts';"),
  );
  itReports(
    'reports an import of the editor outside extension.ts',
    findForbiddenImports('src/client/a.ts', "import '../editor/tree.ts';"),
  );
  itReports(
    'reports an import of the broker by the editor',
    findForbiddenImports('src/editor/dashboard/a.ts', "import '../../cluster/broker/broker.ts';"),
  );
  itReports(
    'reports a value import of the server by the editor',
    findForbiddenImports('src/editor/a.ts', "import { x } from '../cluster/server/control.ts';"),
  );
  itReports(
    'reports an import of the client by the webview',
    findForbiddenImports('webview/a.ts', "import type { A } from '../src/client/model.ts';"),
  );
  itReports(
    'reports a value import of the dashboard protocol by the webview',
    findForbiddenImports('webview/a.ts', "import { A } from '../src/views/dashboard/dashboardProtocol.ts';"),
  );
  itReports(
    'reports an import of a higher editor layer',
    findForbiddenImports('src/editor/clusters/a.ts', "import type { A } from '../explorer/explorer.ts';"),
  );
  itReports(
    'reports an import of an impure base file by pure code',
    findForbiddenImports('src/analysis/scan/a.ts', "import '../../base/async/retry.ts';"),
  );
  itReports(
    'reports an import of an impure base file by the webview',
    findForbiddenImports('webview/a.ts', "import '../src/base/async/retry.ts';"),
  );
  for (const text of ['Date.now()', 'new Date()', 'Math.random()', 'async () => 1', 'await a']) {
    itReports(
      `reports ${text} in pure code`,
      findImpureCode('src/cluster/broker/a.ts', `const x = ${text};`),
    );
  }
  for (const text of [
    'await service.admin.deleteRecords(offsets);',
    'await admin\n  .alterGroupOffsets(groupId, offsets);',
    'await admin.abortTransaction(id);',
    'await target.service.produce(records);',
    'await this.#registry?.delete(subject, 1, mode);',
    'await registry.register(subject, schema);',
    'await pool.request(alterClientQuotasApi, broker, request);',
    'new StreamPublisher(service, target);',
  ]) {
    itReports(
      `reports a write outside its action: ${JSON.stringify(text)}`,
      findWritesOutsideActions('src/views/a.ts', text),
    );
  }
  for (const text of ["import { chooseSchema } from './a.ts';", "parseSchemaOrigin('')"])
    itReports(`reports a second choice of a schema: ${text}`, findSchemaChoices('src/views/a.ts', text));
  for (const text of [
    'export const a = signal(0);',
    'const a: Signal<A> =\n  signal<A>(b);',
    'const a = { b: signal(0) };',
    'let a = 0;',
    'const a = new Map<string, A>();',
    'const a: A[] = [];',
  ]) {
    itReports(
      `reports state without a lifetime: ${JSON.stringify(text)}`,
      findUndeclaredState('webview/a.ts', text),
    );
  }
  itReports('reports a file without a header', findMissingHeader('src/a.ts', 'export const a = 1;'));
  itReports('reports a comment that is too wide', findWideComments('src/a.ts', `// ${'word '.repeat(22)}`));
  itReports(
    'reports a function that is too long',
    findLongFunctions('src/a.ts', `function a() {\n${'  b();\n'.repeat(71)}}\n`),
  );
  itReports(
    'reports a method that is too long',
    findLongFunctions('src/a.ts', `class A {\n  b() {\n${'    c();\n'.repeat(71)}  }\n}\n`),
  );
  for (const text of [
    "type A = import('vscode').Uri;",
    "type A = typeof import('vscode');",
    '// biome-ignore lint/style/noRestrictedImports: reason',
    '// biome-ignore-all lint: reason',
  ]) {
    itReports(`reports a lint bypass: ${text}`, findLintBypasses('src/a.ts', text));
  }

  for (const text of [
    'this.timeout(60_000);',
    'this.timeout(120000);',
    "it('a', () => {}).timeout(500);",
    'const limitMs = 5_000; this.timeout(limitMs);',
  ]) {
    itReports(`reports a low test timeout: ${text}`, findLowTestTimeouts('test/a.test.ts', text));
  }

  itReports(
    'reports a property without await',
    findUnawaitedProperties('test/a.test.ts', 'fc.assert(rule);'),
  );

  it('accepts a test timeout that is higher or off, and the timeout of a signal', () => {
    const text = 'this.timeout(300_000); this.timeout(0); AbortSignal.timeout(10);';
    assert.deepEqual(findLowTestTimeouts('test/a.test.ts', text), []);
  });

  it('reports a cycle of three folders', () => {
    const files = new Map([
      ['webview/a/one.ts', "import '../b/deep/one.ts';"],
      ['webview/b/two.ts', "import type { C } from '../c/one.ts';"],
      ['webview/c/two.ts', "import '../a/two.ts';"],
    ]);
    assert.deepEqual(findFolderCycles(files), ['webview/a > webview/b > webview/c > webview/a']);
  });

  it('reports a cycle of files that a type import closes', () => {
    const files = new Map([
      ['src/a.ts', "import { b } from './b.ts';"],
      ['src/b.ts', "import type { A } from './a.ts';"],
    ]);
    assert.deepEqual(findFileCycles(files), ['src/a.ts > src/b.ts > src/a.ts']);
  });

  it('reports a cycle of nested folders', () => {
    const files = new Map([
      ['src/analysis/scan/a/one.ts', "import '../b/one.ts';"],
      ['src/analysis/scan/b/two.ts', "import '../a/two.ts';"],
    ]);
    assert.deepEqual(findFolderCycles(files), [
      'src/analysis/scan/a > src/analysis/scan/b > src/analysis/scan/a',
    ]);
  });
});

describe('Biome reports an error', () => {
  type Violation = readonly [rule: string, folderOrFile: string, code: string];
  const imports = (folder: string, ...names: string[]): Violation[] =>
    names.map((name) => ['noRestrictedImports', folder, `import '${name}';`]);
  const pureFolders = [
    'formats/protocol',
    'cluster/broker',
    'formats/naming',
    'analysis/scan',
    'formats/kafkaFile',
    'formats/messages',
    'formats/schema',
    'cluster/registry',
  ];
  const nodeFolders = [
    'base',
    'client',
    'services/threads',
    'services/savedClusters',
    'services/lint',
    'views/dashboard',
  ];
  const violations: readonly Violation[] = [
    ...['src/editor', 'webview'].flatMap((folder): Violation[] => [
      ['noDefaultExport', folder, 'export default 1;'],
      ['noExplicitAny', folder, 'export const a: any = 1;'],
      ['noEnum', folder, 'export enum A { B }'],
      ['noConstEnum', folder, 'export const enum A { B }'],
      ['noReExportAll', folder, "export * from './b.ts';"],
      ['noExcessiveLinesPerFile', folder, 'a();\n'.repeat(401)],
      ['noExcessiveLinesPerFunction', folder, `export const a = () => [\n${'  1,\n'.repeat(69)}];`],
    ]),
    ...[
      'new Promise(a)',
      'setInterval(a)',
      'setImmediate(a)',
      'queueMicrotask(a)',
      'performance.now()',
      'process.env.A',
      'globalThis.a',
      "require('a')",
    ].map((code): Violation => ['noRestrictedGlobals', 'src/cluster/broker', `${code};`]),
    ...pureFolders.flatMap((name): Violation[] => [
      ['noRestrictedGlobals', `src/${name}`, 'setTimeout(a);'],
      ...imports(`src/${name}`, 'node:fs', 'nanoid'),
    ]),
    ...nodeFolders.flatMap((name) => imports(`src/${name}`, 'vscode', '@types/vscode', 'zod', 're2js')),
    ...imports('src/base/errors.ts', 'node:fs'),
    ['noRestrictedGlobals', 'src/base/time/timeText.ts', 'setTimeout(a);'],
    ...imports('src/services/threads', 'node:buffer'),
    ...imports('src/views/sidebar', 'node:fs/promises', 'vscode'),
    ...imports(
      'src/editor',
      '@platformatic/kafka',
      '@vscode/tree-sitter-wasm',
      'iconv-lite',
      'yaml',
      'zod/mini',
    ),
    ...imports('webview', 'node:fs', '@vscode/webview-ui-toolkit'),
    ['noRestrictedImports', 'src/client', "export type { Uri } from 'vscode';"],
    ['noRestrictedImports', 'src/client', "await import('vscode');"],
  ];
  const toFilePath = (path: string, index: number) => (path.endsWith('.ts') ? path : `${path}/${index}.ts`);
  let directory: string;
  let diagnostics: readonly { severity: string; check_name: string; location: { path: string } }[];

  before(() => {
    directory = mkdtempSync(join(tmpdir(), 'eddy-tidy-'));
    cpSync(join(root, '.config'), join(directory, '.config'), { recursive: true });
    for (const [index, [, folder, code]] of violations.entries()) {
      const file = join(directory, toFilePath(folder, index));
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, `${code}\n`);
    }
    const biome = join(root, 'node_modules/@biomejs/biome/bin/biome');
    const options = [
      '--config-path=.config/lint.json',
      '--vcs-enabled=false',
      // The reporter `json` does not escape the backslashes in Windows paths.
      '--reporter=gitlab',
      '--max-diagnostics=none',
    ];
    const { stdout, stderr } = spawnSync(process.execPath, [biome, 'lint', ...options], {
      cwd: directory,
      encoding: 'utf8',
    });
    assert.notEqual(stdout, '', stderr);
    diagnostics = JSON.parse(stdout);
  });

  after(() => rmSync(directory, { recursive: true }));

  for (const [index, [rule, folder, code]] of violations.entries()) {
    it(`${rule} in ${folder}: ${code.split('\n')[0]}`, () => {
      const reported = diagnostics
        .filter(
          ({ severity, location }) =>
            severity === 'critical' && basename(location.path) === basename(toFilePath(folder, index)),
        )
        .map((diagnostic) => basename(diagnostic.check_name));
      assert.ok(reported.includes(rule), `The reported rules are [${reported}].`);
    });
  }
});
