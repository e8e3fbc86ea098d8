/** Reads a text file that a `.kafka` file depends on. It must be Unicode. */
import { readFile, stat } from 'node:fs/promises';
import type { Localizer } from '../../base/localizer.ts';
import { decodeValidText } from '../../base/text/decodeText.ts';
import { isInsideRoot } from '../../client/schemas/schemaFile.ts';

const maxMegabytes = 20;

/**
 * Returns the text of a file, or a localized error message.
 * @param root If set, files outside of this folder are not read, even through a symbolic link.
 */
export async function readTextFile(
  path: string,
  root: string | undefined,
  l10n: Localizer,
): Promise<{ readonly text: string } | { readonly failure: string }> {
  try {
    if (!(await isInsideRoot(path, root))) {
      return {
        failure: l10n.t(
          '{0} is outside the workspace and is not read in Restricted Mode. Trust the workspace first.',
          path,
        ),
      };
    }
    const stats = await stat(path);
    if (stats.size > maxMegabytes * 2 ** 20) {
      return {
        failure: l10n.t('{0} is larger than {1} MiB. Split it into several files.', path, maxMegabytes),
      };
    }
    const text = stats.isFile() ? decodeValidText(await readFile(path)) : undefined;
    if (text !== undefined) return { text };
    return { failure: l10n.t('{0} is not a text file in UTF-8. Save it as UTF-8.', path) };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return { failure: code === 'ENOENT' ? l10n.t('{0} does not exist. Check the path.', path) : message };
  }
}
