/** Reads a text file that a `.kafka` file depends on, and detects its encoding. */
import { readFile, stat } from 'node:fs/promises';
import { type DecodedText, decodeText } from '../../base/decodeText.ts';
import type { Localizer } from '../../base/localizer.ts';
import { isInsideRoot } from '../../client/schemas/schemaFile.ts';

const maxMegabytes = 20;

export interface TextFile extends DecodedText {
  readonly bytes: Buffer;
}

/**
 * Returns the text of a file, or a localized error message.
 * @param root If set, files outside of this folder are not read, even through a symbolic link.
 */
export async function readTextFile(
  path: string,
  root: string | undefined,
  l10n: Localizer,
): Promise<TextFile | { readonly failure: string }> {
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
    const bytes = stats.isFile() ? await readFile(path) : undefined;
    const decoded = bytes && decodeText(bytes);
    if (bytes !== undefined && decoded !== undefined) return { ...decoded, bytes };
    return { failure: l10n.t('{0} is not a text file. Save it as text in UTF-8.', path) };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return { failure: code === 'ENOENT' ? l10n.t('{0} does not exist. Check the path.', path) : message };
  }
}
