/** Explains the errors of the YAML library. Its own messages use its jargon, and can quote a password. */
import type { Localizer } from '../../../base/localizer.ts';

export function describeYamlError(code: string, l10n: Localizer): string {
  switch (code) {
    case 'MULTILINE_IMPLICIT_KEY':
    case 'BLOCK_AS_IMPLICIT_KEY':
      return l10n.t(
        'Check the indentation, put a colon and a space after each key, and quote values that contain a colon.',
      );
    case 'BAD_INDENT':
      return l10n.t('The indentation is wrong, or a bracket is not closed.');
    case 'TAB_AS_INDENT':
      return l10n.t('Indent with spaces instead of tabs.');
    case 'MISSING_CHAR':
      return l10n.t('A closing quote or bracket, a colon, a comma, a dash or a space is missing.');
    case 'BAD_DQ_ESCAPE':
      return l10n.t('A backslash in double quotes starts an escape. Double it, or use single quotes.');
    case 'BAD_SCALAR_START':
      return l10n.t('The value starts with a reserved character. Put it in quotes.');
    case 'BAD_ALIAS':
      return l10n.t('An alias needs an earlier anchor with its name. Quote a text that starts with * or &.');
    case 'DUPLICATE_KEY':
      return l10n.t('This key occurs twice. Merge or remove one of the entries.');
    case 'MULTIPLE_DOCS':
      return l10n.t('Eddy reads only one document in this file. Move the part after "---" to another file.');
    case 'RESOURCE_EXHAUSTION':
      return l10n.t('The content is nested too deeply.');
    default:
      return l10n.t(
        'This text is not allowed here. Check the indentation, and quote values with special characters.',
      );
  }
}
