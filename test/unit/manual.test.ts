/**
 * Checks that the settings, defaults, command-line options, keyboard shortcuts and UI labels in the manual
 * match the product.
 */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateOptionReference, optionReferencePath } from '../../scripts/optionReference.ts';
import { commandNames, helpText } from '../../src/cli/help/help.ts';

const root = join(import.meta.dirname, '..', '..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const paths = globSync(['README.md', 'media/*.md', 'docs/*.md', 'docs/{guide,reference}/*.md'], {
  cwd: root,
}).map((path) => path.replaceAll('\\', '/'));
const pages = new Map(paths.map((path) => [path, read(path)]));
const koreanReadme = 'docs/README.ko.md';
const manual = [...pages].flatMap(([path, text]) => (path === koreanReadme ? [] : text)).join('\n');

interface Manifest {
  readonly contributes: {
    readonly configuration: readonly {
      readonly properties: Readonly<Record<string, { readonly default: unknown }>>;
    }[];
  };
}

/** Labels that the manual prints in bold, but that belong to VS Code. */
const vsCodeLabels = [
  'Install from VSIX…',
  'Reload Window',
  'Developer: Reload Window',
  'MCP: List Servers',
  'Add Folder to Workspace…',
  'Save Workspace As…',
];

function findAll(text: string, pattern: RegExp): readonly string[] {
  return [...text.matchAll(pattern)].map(([, match = '']) => match);
}

describe('the manual', () => {
  it('lists exactly the existing settings, with their defaults', () => {
    const { contributes } = JSON.parse(read('package.json')) as Manifest;
    const settings = [contributes.configuration]
      .flat()
      .flatMap(({ properties }) => Object.entries(properties));
    const rows = [
      ...`${pages.get('docs/reference/settings.md')}${pages.get('docs/reference/security.md')}`.matchAll(
        /^\| `(eddy\.[\w.]+)` \| ([^|]*) \|/gm,
      ),
    ];
    assert.deepEqual(
      rows.map(([, name, defaultValue = '']) => [name, findAll(defaultValue, /`([^`]+)`/g)]).sort(),
      settings
        .map(([name, setting]) => [
          name,
          [setting.default]
            .flat()
            .map(String)
            .filter((value) => value !== ''),
        ])
        .sort(),
    );
    const named = findAll(manual, /`(eddy\.(?:cluster|naming|code)(?:\.\w+)+)/g);
    assert.deepEqual(
      named.filter((name) => !settings.some(([setting]) => setting === name)),
      [],
    );
  });

  it('has the current reference of options (if not, run "npm run manifest")', () => {
    assert.equal(readFileSync(optionReferencePath, 'utf8'), generateOptionReference());
  });

  it('names only command-line options that exist', () => {
    const commandPages = ['docs/reference/command-line.md', 'docs/reference/lint.md']
      .map((path) => pages.get(path) ?? '')
      .join('\n');
    const options = (text: string): ReadonlySet<string> =>
      new Set(findAll(text, /(?<![\w-])(--[a-z][a-z-]+)/g).filter((option) => option !== '--help'));
    // Removes the commands of npm and of Kafka's own tools, including their options.
    const named = options(commandPages.replaceAll(/`?(?:kafka-[\w-]+\.sh|npm install)[^`\n]*/g, ''));
    const existing = options(['', ...commandNames].map((name) => helpText(name)).join('\n'));
    assert.deepEqual(
      [...named].filter((option) => !existing.has(option)),
      [],
    );
  });

  it('lists only keyboard shortcuts that the dashboard handles', () => {
    const code = globSync('webview/**/*.ts', { cwd: root }).map(read).join('\n');
    const known = findAll(code, /(?:\.key === |case )'([^']+)'/g).map((key) =>
      key === ' ' ? 'space' : key.toLowerCase(),
    );
    const rows = findAll(
      pages.get('docs/reference/settings.md')?.split('## Keys')[1] ?? '',
      /^\| (`.*?) \|/gm,
    );
    const keys = rows.flatMap((row) => findAll(row, /`(?:\w+\+)?([^`]+)`/g)).map((key) => key.toLowerCase());
    assert.ok(keys.length > 5);
    assert.deepEqual(
      keys.filter((key) => !known.includes(key)),
      [],
    );
  });

  it('uses bold only for labels that exist in the UI', () => {
    const texts = Object.keys(JSON.parse(read('l10n/bundle.l10n.ko.json')));
    const titles = Object.values(JSON.parse(read('package.nls.json')));
    const uiTexts = [...texts, ...titles, ...vsCodeLabels].join('\n');
    // Bold text at the start of a list item is a heading, not a label.
    const bold = findAll(manual.replaceAll(/^- \*\*.*?\*\*/gm, ''), /\*\*([^*[]+)\*\*/g);
    assert.deepEqual(
      bold.filter((label) => !uiTexts.includes(label.replace('\n', ' ').replace(/^Eddy Kafka: /, ''))),
      [],
    );
  });

  it('uses bold in the Korean README only for labels that exist in the Korean UI', () => {
    const texts = ['l10n/bundle.l10n.ko.json', 'package.nls.ko.json'].flatMap((path) =>
      Object.values<string>(JSON.parse(read(path))),
    );
    const buttons = findAll(texts.join('\n'), /\[([^\]]+)\]\(command:/g);
    const labels = new Set([...texts, ...buttons, 'Eddy', 'VSIX에서 설치…']);
    const bold = findAll(read(koreanReadme), /\*\*([^*]+)\*\*/g);
    assert.ok(bold.length > 10);
    assert.deepEqual(
      bold.filter((label) => !labels.has(label.replace(/^Eddy Kafka: /, ''))),
      [],
    );
  });
});
