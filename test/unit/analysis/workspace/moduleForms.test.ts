/** A table of the export and import forms of CommonJS and ES modules. Each pair must lead to the literal. */
// @slow

import assert from 'node:assert/strict';
import { createOutline } from '../../../../src/analysis/scan/code/resolve/outline.ts';
import { FolderScan } from '../../../../src/analysis/workspace/folderScan.ts';
import { selectCases } from '../../../shortRun.ts';
import { installedGrammars } from './analysis/installedGrammars.ts';
import { TestFolder } from './testFolder.ts';

type Files = Readonly<Record<string, string>>;
/** The statements of an importing file, and the expression that it passes to Kafka. */
type ImportForm = readonly [statements: string, expression: string];

/** Each of these modules exports `VALUE` as `NAME`. Some re-export it from `innerModules`. */
const commonJsModules: readonly string[] = [
  'module.exports = { NAME: VALUE };',
  'module.exports = {\n\tNAME: VALUE,\n};',
  "module.exports = { 'NAME': VALUE };",
  'module.exports = Object.freeze({ NAME: VALUE });',
  'const NAME = VALUE;\nmodule.exports = { NAME };',
  'const local = VALUE;\nmodule.exports = { NAME: local };',
  "const NAME = 'decoy';\nmodule.exports = { NAME: VALUE };",
  'const all = Object.freeze({ NAME: VALUE });\nmodule.exports = all;',
  'const base = { NAME: VALUE };\nmodule.exports = { ...base };',
  "const first = { NAME: VALUE };\nconst second = { OTHER: 'decoy' };\nmodule.exports = { ...first, ...second };",
  "const base = { NAME: 'decoy' };\nmodule.exports = { ...base, NAME: VALUE };",
  'module.exports = Object.assign({}, { NAME: VALUE });',
  'module.exports = exports = { NAME: VALUE };',
  'exports = module.exports = { NAME: VALUE };',
  'exports.NAME = VALUE;',
  "exports['NAME'] = VALUE;",
  'module.exports.NAME = VALUE;',
  "module.exports = { OTHER: 'decoy' };\nmodule.exports.NAME = VALUE;",
  'Object.assign(module.exports, { NAME: VALUE });',
  'export = { NAME: VALUE };',
  'class Names { static NAME = VALUE; }\nmodule.exports = Names;',
  "module.exports = require('./object');",
  "module.exports = require('./properties');",
  "module.exports = { ...require('./properties'), ...require('./unrelated') };",
  "const inner = require('./object');\nmodule.exports = { ...inner };",
  "const { NAME } = require('./object');\nmodule.exports = { NAME };",
  "const { OLD } = require('./renamed');\nmodule.exports = { NAME: OLD };",
  "exports.NAME = require('./object').NAME;",
  "const NAME = VALUE;\nfunction f() { const { OTHER: NAME } = require('./unrelated'); }\nmodule.exports = { NAME };",
  "(function () {\n  const { NAME } = require('./object');\n  module.exports = { NAME };\n})();",
  "(function () {\n  const base = require('./object');\n  module.exports = { ...base };\n})();",
  "/*\nexport const NAME = 'decoy';\n*/\nconst NAME = 'decoy';\nmodule.exports = { NAME: VALUE };",
  "export const OTHER = 'decoy';\nconst NAME = 'decoy';\nmodule.exports = { NAME: VALUE };",
];
const esModules: readonly string[] = [
  'export const NAME = VALUE;',
  'const NAME = VALUE;\nexport { NAME };',
  'const local = VALUE;\nexport { local as NAME };',
  'const all = { NAME: VALUE };\nexport const { NAME } = all;',
  "export * from './named';",
  "export * from './object';",
  "export { NAME } from './named';",
  "export { OLD as NAME } from './renamed';",
  "export { default as NAME } from './unnamed';",
  "import { NAME } from './named';\nexport { NAME };",
  "export const NAME = VALUE;\nmodule.exports = { OTHER: 'decoy' };",
  "const NAME = VALUE;\nexport { NAME };\nif (typeof module !== 'undefined') module.exports = api;",
];
const innerModules: Files = {
  object: 'module.exports = { NAME: VALUE };',
  properties: 'exports.NAME = VALUE;',
  renamed: 'module.exports = { OLD: VALUE };',
  unrelated: "const NAME = 'decoy';\nmodule.exports = { OTHER: NAME };",
  named: 'export const NAME = VALUE;',
  unnamed: 'export default VALUE;',
};

const namedImports: readonly ImportForm[] = [
  ["const { NAME } = require('./lib');", 'NAME'],
  ["const { NAME: local } = require('./lib/index.js');", 'local'],
  ["const { NAME = undefined } = require('./lib');", 'NAME'],
  ["const local = require('./lib').NAME;", 'local'],
  ["const lib = require('./lib');", 'lib.NAME'],
  ["const lib = require('./lib');\nconst { NAME } = lib;", 'NAME'],
  ['', "require('./lib').NAME"],
  ["const { NAME } = await import('./lib');", 'NAME'],
  ["import { NAME } from './lib';", 'NAME'],
  ["import { NAME as local } from './lib';", 'local'],
  ["import * as lib from './lib';", 'lib.NAME'],
  ["import lib = require('./lib');", 'lib.NAME'],
];
const defaultImport: ImportForm = ["import lib from './lib';", 'lib.NAME'];

const clients = `const { Kafka } = require('kafkajs');
const consumer = new Kafka({ brokers: [] }).consumer({ groupId: 'coupons' });`;

function subscriber([statements, expression]: ImportForm): string {
  return `${clients}\n${statements}\nconsumer.subscribe({ topic: ${expression} });`;
}

describe('the export and import forms of JavaScript', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  async function scan(files: Files) {
    folder.write(files);
    return await new FolderScan(folder.root, installedGrammars).scan();
  }

  async function listArrows(files: Files): Promise<readonly string[]> {
    const { uses } = await scan(files);
    return uses.flatMap(({ role, name, path }) => (role ? [`${path} ${role} ${name || '?'}`] : [])).sort();
  }

  async function listTopicsAndGroups(files: Files): Promise<string> {
    const uses = (await scan(files)).uses.filter(({ role }) => role === 'reads');
    const found = uses.map(
      ({ name, groupId }) => `${name || '?'} ${groupId && 'value' in groupId ? groupId.value : '?'}`,
    );
    return found.sort().join(', ');
  }

  /** Checks the topic of each importing file, and that the linter finds no other name. */
  async function checkImports(modules: Files, imports: readonly ImportForm[]): Promise<void> {
    const importers = imports.map((form, index) => [`app${index}.ts`, subscriber(form)] as const);
    const { uses, files } = await scan({ ...modules, ...Object.fromEntries(importers) });
    const wrongImports = imports.filter((_, index) => {
      const names = uses.filter(({ path }) => path === `app${index}.ts`).map(({ name }) => name);
      return names.join() !== 'paid';
    });
    assert.deepEqual(wrongImports, []);
    assert.deepEqual(
      files.flatMap(({ names }) => names.map(({ name }) => name)),
      ['paid'],
    );
  }

  const values = [
    { title: 'a string', value: "'paid'", member: '' },
    { title: 'a nested object', value: "Object.freeze({ order: { done: 'paid' } })", member: '.order.done' },
  ];
  for (const [offset, { title, value, member }] of values.entries()) {
    for (const module of selectCases([...commonJsModules, ...esModules], offset)) {
      it(`finds ${title} in ${JSON.stringify(module)}`, async () => {
        const texts = Object.entries({ ...innerModules, index: module });
        const files = texts.map(([name, text]) => [`lib/${name}.ts`, text.replace('VALUE', value)]);
        const forms = esModules.includes(module) ? namedImports : [...namedImports, defaultImport];
        const imports = forms.map(([statements, name]): ImportForm => [statements, name + member]);
        await checkImports(Object.fromEntries(files), imports);
      });
    }
  }

  for (const [title, modules] of Object.entries({
    'an object': { 'lib.js': "module.exports = { kafka: { names: { NAME: 'paid' } } };" },
    'a property': { 'lib.js': "exports.kafka = { names: { NAME: 'paid' } };" },
    'a required module': {
      'lib/index.js': "module.exports = { kafka: require('./kafka') };",
      'lib/kafka.js': "exports.names = require('./names');",
      'lib/names.js': "exports.NAME = 'paid';\nexports.OTHER = 'decoy';",
    },
    'a namespace': {
      'lib/index.js': "export * as kafka from './kafka.js';",
      'lib/kafka.js': "export const names = { NAME: 'paid' };",
    },
  })) {
    it(`follows nested patterns and members into ${title}`, () =>
      checkImports(modules, [
        ["const { kafka: { names: { NAME } } } = require('./lib');", 'NAME'],
        ["const { kafka: { names: local } } = require('./lib');", 'local.NAME'],
        ["const { NAME } = require('./lib').kafka.names;", 'NAME'],
        ["const local = require('./lib').kafka.names.NAME;", 'local'],
        ["const lib = require('./lib');", 'lib.kafka.names.NAME'],
        ["const { kafka } = require('./lib');\nconst { names } = kafka;", 'names.NAME'],
      ]));
  }

  it('distinguishes the default export from a named export', () =>
    checkImports({ 'lib.js': "export const NAME = 'decoy';\nexport default { NAME: 'paid' };" }, [
      defaultImport,
      ["import { default as lib } from './lib';", 'lib.NAME'],
      ["const lib = require('./lib').default;", 'lib.NAME'],
    ]));

  it('reads any entry for a computed key, and all entries of a whole module', async () => {
    const arrows = await listArrows({
      'lib.js': "module.exports = { PAID: 'paid', SENT: 'sent' };",
      'a.js': subscriber(["const lib = require('./lib');", 'lib[process.argv[2]]']),
      'b.js': `${clients}\nconsumer.subscribe({ topics: Object.values(require('./lib')) });`,
    });
    assert.deepEqual(arrows, ['a.js reads paid', 'a.js reads sent', 'b.js reads paid', 'b.js reads sent']);
  });

  it('finds a module that is one string', () =>
    checkImports({ 'lib.js': "module.exports = 'paid';" }, [
      ["const local = require('./lib');", 'local'],
      ["import local from './lib';", 'local'],
    ]));

  for (const module of [
    "const nameOf = (stem) => stem + 'id';\nmodule.exports = { nameOf };",
    "module.exports = { nameOf(stem) { return stem + 'id'; } };",
    "exports.nameOf = (stem) => stem + 'id';",
  ]) {
    it(`calls the function in ${JSON.stringify(module)}`, async () => {
      const arrows = await listArrows({
        'lib.js': module,
        'a.js': subscriber(["const { nameOf } = require('./lib');", "nameOf('pa')"]),
        'b.js': subscriber(["const lib = require('./lib');", "lib.nameOf('vo')"]),
      });
      assert.deepEqual(arrows, ['a.js reads paid', 'b.js reads void']);
    });
  }

  const body = '{ await consumer.subscribe({ topic: name }); }';
  for (const module of [
    `async function listen(name) ${body}\nmodule.exports = { listen };`,
    `module.exports = { async listen(name) ${body} };`,
    `module.exports = { listen: async (name) => ${body} };`,
    `exports.listen = async (name) => ${body};`,
    `module.exports.listen = async function (name) ${body};`,
  ]) {
    it(`finds the callers of ${JSON.stringify(module)}`, async () => {
      const arrows = await listArrows({
        'lib/bus.js': `${clients}\n${module}`,
        'lib/index.js': "module.exports = { ...require('./bus') };",
        'a.js': "const { listen } = require('./lib/bus');\nlisten('paid');",
        'b.js': "const lib = require('./lib');\nlib.listen('sent');",
        'c.js': "const { listen } = require('./web');\nlisten('decoy');",
        'web.js': 'exports.listen = (host) => host;',
      });
      assert.deepEqual(arrows, ['a.js reads paid', 'b.js reads sent']);
    });
  }

  it('reports an unknown topic if the module does not export the name, or has a cycle', async () => {
    const arrows = await listArrows({
      'private.js': "const NAME = 'decoy';\nmodule.exports = { OTHER: NAME };",
      'other/private.js': "module.exports = { NAME: 'decoy' };",
      'left.js': "module.exports = { ...require('./right'), ...require('./left') };",
      'right.js': "module.exports = { NAME: require('./left').NAME.more };",
      'a.js': subscriber(["const { NAME } = require('./private');", 'NAME']),
      'b.js': subscriber(["const { NAME } = require('./left');", 'NAME']),
    });
    assert.deepEqual(arrows, ['a.js reads ?', 'b.js reads ?']);
  });

  const whole = "const lib = require('./lib');";
  /** Each row has the modules, and the topics and the group that `lib.NAME` leads to. */
  const dynamicExports: readonly (readonly [Files, string])[] = [
    [
      { 'lib.js': "const all = { dev: { NAME: 'paid' } };\nmodule.exports = all[process.env.MODE];" },
      'paid ?',
    ],
    [{ 'lib.js': "const NAME = 'paid';\nmodule.exports = deepFreeze({ NAME });" }, 'paid paid'],
    [{ 'lib.js': 'module.exports = { NAME: process.env.NAME };', '.env': 'NAME=paid' }, 'paid paid'],
    [{ 'lib.js': "module.exports = { NAME: 'paid', ...process.env };" }, 'paid ?'],
    [{ 'lib.js': "const base = { NAME: 'paid' };\nmodule.exports = { ...base, ...load() };" }, 'paid ?'],
    [{ 'lib.js': "const a = { NAME: 'paid' }, b = load();\nmodule.exports = { ...a, ...b };" }, 'paid ?'],
    [{ 'lib.ts': "enum A { NAME = 'paid' }\nenum B { X = 'decoy' }\nexport = { ...A, ...B };" }, 'paid ?'],
    [{ 'lib.js': "const NAME = 'paid', c = { NAME };\nc.NAME = load();\nmodule.exports = c;" }, 'paid ?'],
    [
      {
        'lib.js': "if (isTest) module.exports = require('./a');\nelse module.exports = require('./b');",
        'a.js': "exports.NAME = 'paid';",
        'b.js': "exports.NAME = 'sent';",
      },
      'paid ?, sent ?',
    ],
    [
      {
        'lib.js': "module.exports = { ...require('./a'), ...require('./b') };",
        'a.js': "exports.NAME = 'decoy';",
        'b.js': "const name = pick('sent');\nmodule.exports = { NAME: name };",
      },
      '? ?',
    ],
  ];
  for (const [modules, expected] of dynamicExports) {
    it(`finds the topics and only a certain group in ${JSON.stringify(Object.values(modules)[0])}`, async () => {
      const app = subscriber([whole, 'lib.NAME']).replace("'coupons'", 'lib.NAME');
      assert.equal(await listTopicsAndGroups({ ...modules, 'app.js': app }), expected);
    });
  }

  const lazy = "function other() { const { NAME } = require('./a'), lib = require('./a'); }";
  const top = "const { NAME } = require('./a'), lib = require('./a');";
  /** Each row has a program, and its topic and group. `USE(name)` subscribes with the name as both. */
  const scopedImports: readonly (readonly [string, string])[] = [
    [`${lazy} function f() { const NAME = load(); USE(NAME); }`, '? ?'],
    [`${lazy} const NAME = load(); USE(NAME);`, '? ?'],
    [`${lazy} function f() { const NAME = 'own'; USE(NAME); }`, 'own own'],
    [`${lazy} function f() { const lib = { NAME: 'own' }; USE(lib.NAME); }`, 'own own'],
    [`${lazy} function f() { const { NAME } = require('./b'); USE(NAME); }`, 'sent sent'],
    [`${top} function f() { const { NAME } = require('./b'); USE(NAME); }`, 'sent sent'],
    [`${top} function f() { const lib = require('./b'); run(() => { USE(lib.NAME); }); }`, 'sent sent'],
    [`${top} function f() { const { NAME } = load(); USE(NAME); }`, '? ?'],
    [`${top} function f(lib) { USE(lib.NAME); } f({ NAME: 'own' });`, 'own own'],
    [`${top} function f() { const { NAME } = require('./b'); } USE(NAME);`, 'paid paid'],
    [`${top} function Service() { this.NAME = NAME; USE(NAME); }`, 'paid paid'],
    ["try { var lib = require('./a'); } catch {} USE(lib.NAME);", 'paid paid'],
  ];
  for (const [program, expected] of scopedImports) {
    it(`uses only the visible variable in ${JSON.stringify(program)}`, async () => {
      const use = 'const reader = new Kafka({}).consumer({ groupId: $1 }); reader.subscribe({ topic: $1 })';
      const topics = await listTopicsAndGroups({
        'a.js': "module.exports = { NAME: 'paid' };",
        'b.js': "module.exports = { NAME: 'sent' };",
        'app.js': `const { Kafka } = require('kafkajs');\n${program.replace(/USE\((.+?)\)/, use)}`,
      });
      assert.equal(topics, expected);
    });
  }

  it('finds the callers of a wrapper only where it is required', async () => {
    const arrows = await listArrows({
      'bus.js': `${clients}\nexports.listen = async (name) => ${body};`,
      'a.js': `function f() { const { listen } = require('./bus'); listen('paid'); }
        function g() { const { listen } = require('./web'); listen('decoy'); }`,
    });
    assert.deepEqual(arrows, ['a.js reads paid']);
  });

  it('finds the caller of a wrapper that another function requires and returns', async () => {
    const arrows = await listArrows({
      'bus.js': `${clients}\nexports.listen = async (name) => ${body};`,
      'a.js': `function getBus() { const bus = require('./bus'); return bus; }
        function f() { const bus = getBus(); bus.listen('paid'); }`,
    });
    assert.deepEqual(arrows, ['a.js reads paid']);
  });

  const exportsWithInnerImports: readonly (readonly [string, string])[] = [
    [
      "function old() { const T = require('./b'); }\n(function () { const T = require('./c'); module.exports = { T }; })();",
      '?',
    ],
    [
      "class T { static NAME = 'paid'; }\nfunction old() { const T = require('./b'); }\nmodule.exports = { T };",
      'paid',
    ],
  ];
  for (const [module, expected] of exportsWithInnerImports) {
    it(`does not export the import of another function in ${JSON.stringify(module)}`, async () => {
      const arrows = await listArrows({
        'a.js': module,
        'b.js': "module.exports = { NAME: 'decoy' };",
        'app.js': subscriber(["const { T } = require('./a');", 'T.NAME']),
      });
      assert.deepEqual(arrows, [`app.js reads ${expected}`]);
    });
  }

  const installed = { 'package.json': '{ "dependencies": { "config": "^3.3.0" } }' };
  /** Each row has the configuration files, a specifier, and the topic. `src/config.js` exports `paid`. */
  const specifiers: readonly (readonly [Files, string, string])[] = [
    [installed, 'config', '?'],
    [{ ...installed, 'src/tsconfig.json': '{}' }, 'config', '?'],
    [{ 'package.json': '{ "devDependencies": { "config": "3.3.0" } }' }, 'config', '?'],
    [installed, '@/config', 'paid'],
    [installed, 'src/config', 'paid'],
    [{ ...installed, 'tsconfig.json': '{ "compilerOptions": { "baseUrl": "src" } }' }, 'config', 'paid'],
    [{ ...installed, 'src/package.json': '{ "name": "config", "main": "config.js" }' }, 'config', 'paid'],
    [{ 'package.json': '{ "dependencies": { "src": "file:src" } }' }, 'src/config', 'paid'],
    [{ 'package.json': '{ "dependencies": { "src": "^1.0.0" } }' }, 'src/config', 'paid'],
    [{ 'package.json': '{ "dependencies": { "config": "portal:src" } }' }, 'config', 'paid'],
    [
      {
        'src/package.json': installed['package.json'],
        'tsconfig.json': '{}',
        'config.js': "exports.NAME = 'x';",
      },
      'config',
      '?',
    ],
    [{ 'other/package.json': installed['package.json'] }, 'config', 'paid'],
  ];
  for (const [configurations, specifier, expected] of specifiers) {
    it(`finds the topic ${expected} in '${specifier}' with ${JSON.stringify(configurations)}`, async () => {
      const arrows = await listArrows({
        ...configurations,
        'src/config.js': "module.exports = { NAME: 'paid' };",
        'src/a.js': subscriber([`const { NAME } = require('${specifier}');`, 'NAME']),
      });
      assert.deepEqual(arrows, [`src/a.js reads ${expected}`]);
    });
  }

  it('reads a workspace package from its index file, and not from its other files', () =>
    checkImports(
      {
        'packages/names/index.js': "module.exports = { ...require('./current') };",
        'packages/names/current.js': "module.exports = { NAME: 'paid' };",
        'packages/names/legacy/index.js': "module.exports = { NAME: 'decoy' };",
        'packages/names/jest.config.ts': "export default { preset: 'decoy' };",
      },
      [
        ["const { NAME } = require('@shop/names');", 'NAME'],
        ["import lib from '@shop/names';", 'lib.NAME'],
      ],
    ));

  it('finds the nearest workspace package whose name is not that of its folder', async () => {
    const manifest = '{ "name": "@shop/server-core", "main": "lib/index.js" }';
    const arrows = await listArrows({
      'legacy/core/package.json': manifest,
      'legacy/core/src/index.ts': "export const NAME = 'decoy';",
      'shop/core/package.json': manifest,
      'shop/core/src/index.ts': "export * from './queue';",
      'shop/core/src/queue.ts': "export const NAME = 'paid';",
      'shop/app/a.ts': subscriber(["import { NAME } from '@shop/server-core';", 'NAME']),
    });
    assert.deepEqual(arrows, ['shop/app/a.ts reads paid']);
  });

  /** Each row has the fields of a package's manifest, a subpath, and the file with the right name. */
  const entryPoints: readonly (readonly [object, string, string])[] = [
    [{ main: 'lib/main.js' }, '', 'lib/main.js'],
    [{ main: 'dist/main.js', types: 'index.d.ts' }, '', 'src/main.js'],
    [{ main: 'dist/bundle.js' }, '', 'src/index.js'],
    [{ main: './src/main.js' }, '', 'src/main.js'],
    [{ main: 'index.js', exports: './lib/main.js' }, '', 'lib/main.js'],
    [{ exports: { browser: './index.js', node: { require: './lib/main.js' } } }, '', 'lib/main.js'],
    [{ exports: { '.': [{ types: './index.js', import: './dist/main.js' }] } }, '', 'src/main.js'],
    [{ exports: { '.': './index.js', './client': './src/index.js' } }, '/client', 'src/index.js'],
    [{ exports: { './client.js': { default: './lib/main.js' } } }, '/client.js', 'lib/main.js'],
    [{ exports: './index.js' }, '/client', 'client.js'],
    [{ exports: { './*': './dist/*.js', './client': null } }, '/client', 'src/client.js'],
  ];
  for (const [fields, subpath, path] of entryPoints) {
    it(`reads '@shop/names${subpath}' from ${path} with ${JSON.stringify(fields)}`, async () => {
      const specifier = `'@shop/names${subpath}'`;
      for (const statement of ["export const NAME = 'paid';", "module.exports = { NAME: 'paid' };"]) {
        const modules = {
          'bus/package.json': JSON.stringify({ name: '@shop/names', ...fields }),
          'bus/index.js': statement.replace('paid', 'decoy'),
          [`bus/${path}`]: statement,
        };
        await checkImports(modules, [
          [`import { NAME } from ${specifier};`, 'NAME'],
          [`const lib = require(${specifier});`, 'lib.NAME'],
        ]);
      }
    });
  }

  for (const [output, source] of [
    ['lib/cjs/index.js', 'src/index.ts'],
    ['out/names.js', 'src/index.js'],
    ['lib/index.js', 'index.ts'],
    ['lib/index.js', 'index.tsx'],
  ] as const) {
    it(`prefers the source ${source} to the entry point ${output}`, async () => {
      const modules = {
        'bus/package.json': JSON.stringify({ name: '@shop/names', main: output }),
        [`bus/${output}`]: "export const NAME = 'stale';",
        [`bus/${source}`]: "export const NAME = 'paid';",
      };
      await checkImports(modules, [["import { NAME } from '@shop/names';", 'NAME']]);
    });
  }

  for (const source of ['topics/index.ts', 'topics/index.tsx', 'topics/index.mts', 'topics.cts']) {
    it(`prefers the source ${source} to the entry point of a subpath`, async () => {
      const exports = { './topics': './lib/topics/index.js' };
      const modules = {
        'bus/package.json': JSON.stringify({ name: '@shop/names', exports }),
        'bus/lib/topics/index.js': "export const NAME = 'stale';",
        [`bus/${source}`]: "export const NAME = 'paid';",
      };
      await checkImports(modules, [["import { NAME } from '@shop/names/topics';", 'NAME']]);
    });
  }

  it('searches only the last modules of a very large barrel', async () => {
    const stems = Array.from({ length: 100 }, (_, index) => `m${index}`);
    const arrows = await listArrows({
      ...Object.fromEntries(stems.map((stem) => [`${stem}.js`, `module.exports = { ${stem}: 'paid' };`])),
      'lib.js': `module.exports = { ${stems.map((stem) => `...require('./${stem}')`).join(',\n')} };`,
      'a.js': subscriber([whole, 'lib.m0']),
      'b.js': subscriber([whole, 'lib.m50']),
    });
    assert.deepEqual(arrows, ['a.js reads ?', 'b.js reads paid']);
  });

  it('does not search the NestJS modules of a folder that is named like a library', () => {
    const outline = createOutline('common/log.module.ts', '@Module({ exports: [Log] })\nexport class M {}');
    assert.deepEqual(outline?.names, ['M']);
  });

  it('finds a wrapper through an imported type alias', async () => {
    const arrows = await listArrows({
      'port.ts': 'export type Port = { listen(name: string): void };',
      'bus.ts': `${clients}\nimport { Port } from './port';\nexport class Bus implements Port { async listen(name) ${body} }`,
      'a.ts': "import { Port } from './port';\nexport function start(port: Port) { port.listen('paid'); }",
    });
    assert.deepEqual(arrows, ['a.ts reads paid']);
  });

  it('updates an importing file after a re-exported module has changed', async () => {
    folder.write({
      'lib/index.js': "module.exports = { ...require('./a'), ...require('./b') };",
      'lib/a.js': "module.exports = { NAME: 'paid' };",
      'app.js': subscriber(["const { NAME } = require('./lib');", 'NAME']),
    });
    const folderScan = new FolderScan(folder.root, installedGrammars);
    const listNames = async () => (await folderScan.scan()).uses.map(({ name }) => name);
    assert.deepEqual(await listNames(), ['paid']);
    folder.write({ 'lib/b.js': "module.exports = { NAME: 'sent' };" });
    assert.deepEqual(await listNames(), ['sent']);
  });
});
