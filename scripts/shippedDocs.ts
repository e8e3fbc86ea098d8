/** Adapts the manual, the extension's page and the changelog to the places where VS Code shows them. */
import { globSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

/** Returns the new target of a link to a path in the repository, or undefined to remove the link. */
type ResolveLink = (path: string) => string | undefined;

/** Returns the paths of the manual's pages in the repository. */
export function listManualPages(root: string): readonly string[] {
  const paths = globSync(['docs/*.md', 'docs/{guide,reference}/*.md'], { cwd: root });
  return paths.map((path) => path.replaceAll('\\', '/'));
}

/**
 * Returns the documentation files of the VSIX, by their path in it.
 *
 * The guide and the reference share one folder there, because the Markdown preview loads pictures only from
 * the folder of the page and its subfolders. Every page therefore needs a unique file name.
 *
 * The Extensions view shows only pictures and links with a web address. vsce derives that address from the
 * manifest's `repository`. Without one, the page and the changelog have neither pictures nor links.
 */
export function buildShippedDocs(root: string, hasRepository: boolean): ReadonlyMap<string, string | Buffer> {
  const rewrite = (path: string, resolve: ResolveLink): string =>
    rewriteLinks(readFileSync(join(root, path), 'utf8'), posix.dirname(path), resolve);
  const resolveOnWeb: ResolveLink = (path) => (hasRepository ? path : undefined);
  const files = new Map<string, string | Buffer>([
    ['README.md', rewrite('media/extensionPage.md', resolveOnWeb)],
    ['CHANGELOG.md', rewrite('CHANGELOG.md', resolveOnWeb)],
  ]);
  const pages = listManualPages(root);
  const resolveInManual: ResolveLink = (path) => {
    const name = posix.basename(path);
    if (!path.endsWith('.png')) return pages.includes(path) ? name : undefined;
    files.set(`docs/pictures/${name}`, readFileSync(join(root, path)));
    return `pictures/${name}`;
  };
  for (const page of pages) {
    // The preview has no Back button.
    const navigation = page === 'docs/README.md' ? '' : '[← Manual](README.md)\n\n';
    files.set(`docs/${posix.basename(page)}`, navigation + rewrite(page, resolveInManual));
  }
  return files;
}

/** Rewrites the links to files outside of code. A removed link leaves its text, and a picture nothing. */
function rewriteLinks(markdown: string, folder: string, resolve: ResolveLink): string {
  return markdown.replaceAll(
    /^```[\s\S]*?^```|`[^`\n]*`|(!?)\[([^\][]*)\]\(([\w./-]+)(#[^)\s]*)?\)/gm,
    (code, pictureMark?: string, text = '', path?: string, anchor = '') => {
      if (path === undefined) return code;
      const target = resolve(posix.join(folder, path));
      if (target !== undefined) return `${pictureMark}[${text}](${target}${anchor})`;
      return pictureMark === '' ? text : '';
    },
  );
}
