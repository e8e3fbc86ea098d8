/**
 * Builds the README for the extension's details page. Links to files do not work there, so the pages of docs/
 * are appended in the order of the manual's index, and links point to their headings. Local images and links
 * to other files in the repository are removed.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

const indexFile = 'README.md';

export function buildExtensionPage(root: string): string {
  const readme = readFileSync(join(root, 'README.md'), 'utf8');
  const indexText = readFileSync(join(root, 'docs', indexFile), 'utf8');
  const docs = readdirSync(join(root, 'docs'))
    .filter((name) => name.endsWith('.md'))
    .map((name) => ({ name, text: readFileSync(join(root, 'docs', name), 'utf8') }))
    .sort((a, b) => positionInIndex(indexText, a.name) - positionInIndex(indexText, b.name));
  const anchors = new Map(docs.map(({ name, text }) => [name, headingAnchor(text.split('\n', 1)[0] ?? '')]));
  return [readme, ...docs.map(({ text }) => text.replaceAll(/^#+ /gm, '#$&'))]
    .join('\n')
    .replaceAll(/^!\[[^\]]*\]\([^)]*\)\n\n?/gm, '')
    .replaceAll(
      /\[([^\]]*)\]\((?!https:)([\w./-]+)(?:#([\w-]+))?\)/g,
      (_link, text: string, path: string, heading?: string) => {
        const anchor = anchors.get(basename(path));
        return anchor === undefined ? text : `[${text}](#${heading ?? anchor})`;
      },
    );
}

/** Returns the sort position of a page. The index itself comes first. */
function positionInIndex(indexText: string, name: string): number {
  return name === indexFile ? -1 : indexText.indexOf(`(${name})`);
}

/** Converts a heading to its anchor, as GitHub and VS Code do. */
export function headingAnchor(heading: string): string {
  return heading
    .replace(/^#+ /, '')
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
}
