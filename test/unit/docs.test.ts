/**
 * Checks the links and file names in the documentation and on the extension's page, and the length of the
 * README.
 */
import assert from 'node:assert/strict';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { buildExtensionPage, headingAnchor } from '../../scripts/extensionPage.ts';

const root = join(import.meta.dirname, '..', '..');

function findAnchors(text: string): readonly string[] {
  return (text.replaceAll(/^```[\s\S]*?^```/gm, '').match(/^#+ .*$/gm) ?? []).map(headingAnchor);
}

function findLinks(text: string): readonly string[] {
  return [...text.matchAll(/\]\(([^)\s]+)\)/g)]
    .map(([, target = '']) => target)
    .filter((target) => !target.startsWith('https:'));
}

describe('docs', () => {
  for (const path of globSync(['*.md', 'docs/**/*.md', 'src/**/*.md'], { cwd: root })) {
    it(`has no broken links in ${path}`, () => {
      const text = readFileSync(join(root, path), 'utf8');
      const brokenLinks = findLinks(text).filter((link) => {
        const [file = '', anchor] = link.split('#');
        const target = file === '' ? join(root, path) : join(root, dirname(path), file);
        if (!existsSync(target)) return true;
        return anchor !== undefined && !findAnchors(readFileSync(target, 'utf8')).includes(anchor);
      });
      assert.deepEqual(brokenLinks, []);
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

  it('keeps the README under 120 lines', () => {
    assert.ok(readFileSync(join(root, 'README.md'), 'utf8').split('\n').length < 120);
  });

  it('links to every page from the index of the manual', () => {
    const links = findLinks(readFileSync(join(root, 'docs/README.md'), 'utf8'));
    const pages = globSync('*.md', { cwd: join(root, 'docs') }).filter((name) => name !== 'README.md');
    assert.deepEqual(
      pages.filter((page) => !links.includes(page)),
      [],
    );
  });

  it("has no broken links or duplicate headings on the extension's page", () => {
    const page = buildExtensionPage(root);
    const anchors = findAnchors(page);
    assert.deepEqual(
      findLinks(page).filter((link) => !anchors.includes(link.replace('#', ''))),
      [],
    );
    assert.deepEqual(
      anchors.filter((anchor, index) => anchors.indexOf(anchor) !== index),
      [],
    );
    assert.ok(anchors.includes('differences-from-apache-kafka'));
  });
});
