/**
 * Checks the links and file names in the documentation and on the extension's page, and the length of the
 * README and the changelog.
 */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { buildShippedDocs, listManualPages } from '../../scripts/shippedDocs.ts';
import { findBrokenLinks, findLinks } from './markdownLinks.ts';

const root = join(import.meta.dirname, '..', '..');
const manualPages = listManualPages(root);

/** Counts the words as `wc -w` does, including code and table separators. */
function assertMaxWords(text: string, maxWords: number): void {
  const [heading] = text.split('\n');
  const count = text.match(/\S+/g)?.length ?? 0;
  assert.ok(count > 0 && count <= maxWords, `${heading} has ${count} words, and the limit is ${maxWords}`);
}

/** Adds the page's folder to an argument of `eddy.manual.open`, such as `connect.md#java`. */
function toRepositoryLink(location: string): string {
  return location.replace(/^[^#]+/, (name) => manualPages.find((path) => basename(path) === name) ?? name);
}

describe('docs', () => {
  for (const path of globSync(['*.md', 'docs/**/*.md', 'media/*.md', 'src/**/*.md'], { cwd: root })) {
    it(`has no broken links in ${path}`, () => {
      assert.deepEqual(findBrokenLinks(join(root, path)), []);
    });
  }

  it('mentions only source files that exist', () => {
    const files = new Set(
      globSync('{src,webview,scripts,test}/**/*.ts', { cwd: root }).map((path) => basename(path)),
    );
    const pages = globSync(['CONTRIBUTING.md', 'docs/**/*.md', 'src/README.md'], { cwd: root });
    const named = pages.flatMap((page) => [
      ...readFileSync(join(root, page), 'utf8').matchAll(/`(?:[\w.-]+\/)*([\w.-]+\.ts)`/g),
    ]);
    assert.ok(named.length > 100);
    assert.deepEqual(
      named.map(([, name = '']) => name).filter((name) => !files.has(name)),
      [],
    );
  });

  // The name `eddy` on npm is not ours, and `eddy-kafka` is not published yet.
  it('has no command that fetches Eddy from a registry by its name', () => {
    const fetchCommand =
      /\b(?:npx|bunx|dlx|(?:p?npm|yarn|bun) (?:exec|x|i|install|add))["',\s]+(?:--?[\w=-]+["',\s]+)*eddy(?:-kafka)?(?![\w-])/;
    const patterns = ['*.md', 'package.nls*.json', '{docs,media}/**/*.md', 'l10n/*.json', 'src/**/*.ts'];
    const examples = ['examples/*/*.{js,json,py,go}', 'examples/*/src/**/*.java'];
    const paths = globSync([...patterns, ...examples], { cwd: root });
    assert.match('["npx", "-y", "eddy", "broker"]', fetchCommand);
    assert.deepEqual(
      paths.filter((path) => fetchCommand.test(readFileSync(join(root, path), 'utf8'))),
      [],
    );
  });

  it('takes the Java code of the testing guide from the Spring example', () => {
    const readUnindented = (path: string): string =>
      readFileSync(join(root, path), 'utf8').replaceAll(/^ +/gm, '');
    const example = readUnindented('examples/spring-boot/src/test/java/shop/ShopTest.java');
    const blocks = [...readUnindented('docs/guide/test-with-eddy.md').matchAll(/```java\n(.*?)```/gs)];
    assert.ok(blocks.length > 0);
    for (const [, code = ''] of blocks) assert.ok(example.includes(code), code);
  });

  it('keeps the README under 120 lines', () => {
    assert.ok(readFileSync(join(root, 'README.md'), 'utf8').split('\n').length < 120);
  });

  it('keeps each README within 750 words', () => {
    for (const path of ['README.md', 'docs/README.ko.md'])
      assertMaxWords(readFileSync(join(root, path), 'utf8'), 750);
  });

  it('keeps each release in the changelog within 800 words, apart from its upgrade table', () => {
    for (const release of readFileSync(join(root, 'CHANGELOG.md'), 'utf8').split(/^## /m))
      assertMaxWords(release.replace(/^\|.*\n/gm, ''), 800);
  });
});

describe('the structure of the manual', () => {
  it('links to every page from the index of the manual', () => {
    const links = findLinks(readFileSync(join(root, 'docs/README.md'), 'utf8'));
    const pages = manualPages
      .map((path) => posix.relative('docs', path))
      .filter((name) => name !== 'README.md');
    assert.deepEqual(
      pages.filter((page) => !links.includes(page)),
      [],
    );
  });

  for (const path of manualPages.filter((page) => page.startsWith('docs/guide/'))) {
    it(`has steps, an example, a picture and a link to the reference in ${path}`, () => {
      const text = readFileSync(join(root, path), 'utf8');
      assert.match(text, /^1\. /m);
      assert.match(text, /^ *```|For example/m);
      assert.match(text, /^!\[/m);
      assert.match(text, /\]\(\.\.\/reference\//);
    });
  }
});

describe('the shipped docs', () => {
  it('has every page of the manual, and every file that a page links to', () => {
    const files = buildShippedDocs(root, false);
    const names = manualPages.map((path) => basename(path));
    const links = names.flatMap((name) => findLinks(String(files.get(`docs/${name}`))));
    const targets = new Set(links.map((link) => link.replace(/#.*/, '')).filter((target) => target !== ''));
    assert.deepEqual(
      [...targets].filter((target) => !files.has(`docs/${target}`)),
      [],
    );
    assert.deepEqual(
      names.filter((name) => !targets.has(name)),
      [],
    );
  });

  it('has a unique file name for every page, because the VSIX has them in one folder', () => {
    const names = manualPages.map((path) => basename(path));
    assert.deepEqual(names, [...new Set(names)]);
  });

  for (const path of ['package.nls.json', 'package.nls.ko.json']) {
    it(`has the pages and headings that ${path} links to`, () => {
      const links = readFileSync(join(root, path), 'utf8').matchAll(/command:eddy\.manual\.open\?([^)]+)/g);
      const locations = [...links].flatMap(([, query = '']) => JSON.parse(decodeURIComponent(query)));
      assert.ok(locations.length > 5);
      assert.deepEqual(findBrokenLinks(join(root, 'README.md'), locations.map(toRepositoryLink)), []);
    });
  }

  it("leaves links and pictures out of the extension's page and the changelog without a repository", () => {
    const files = buildShippedDocs(root, false);
    const page = String(files.get('README.md'));
    assert.deepEqual(findLinks(`${page}${files.get('CHANGELOG.md')}`), []);
    assert.match(page, /^- Read messages: /m);
    assert.ok(page.length < 6_000);
  });

  it("makes the links of the extension's page relative to the repository, as vsce expects", () => {
    const links = findLinks(String(buildShippedDocs(root, true).get('README.md')));
    assert.ok(links.some((link) => link.endsWith('.png')));
    assert.deepEqual(findBrokenLinks(join(root, 'README.md'), links), []);
  });
});
