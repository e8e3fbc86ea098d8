/** Finds the links of a Markdown file that point to a missing file or heading. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Returns the targets of all links and pictures, except web addresses. */
export function findLinks(text: string): readonly string[] {
  return [...text.matchAll(/\]\(([^)\s]+)\)/g)]
    .map(([, target = '']) => target)
    .filter((target) => !target.startsWith('https:'));
}

/** Returns the links that are broken when they are followed from the file at `path`. */
export function findBrokenLinks(
  path: string,
  links = findLinks(readFileSync(path, 'utf8')),
): readonly string[] {
  return links.filter((link) => {
    const [file = '', anchor] = link.split('#');
    const target = file === '' ? path : join(dirname(path), file);
    if (!existsSync(target)) return true;
    return anchor !== undefined && !findAnchors(readFileSync(target, 'utf8')).includes(anchor);
  });
}

/** Converts the headings to their anchors, as GitHub and VS Code do. */
function findAnchors(text: string): readonly string[] {
  return [...text.replaceAll(/^```[\s\S]*?^```/gm, '').matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
}
