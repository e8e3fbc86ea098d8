/** The texts that explain the doubts and warnings of a rename. They quote no line of a file. */
import type { Localizer } from '../../base/localizer.ts';
import type { RenameDoubt, RenameWarning } from './renamePlan.ts';

export function describeDoubt(doubt: RenameDoubt, l10n: Localizer): string {
  switch (doubt.kind) {
    case 'text':
      return l10n.t('same text, may not be a topic name');
    case 'partial':
      return l10n.t('part of a longer name');
    case 'ignored':
      return l10n.t('in an ignored file');
    case 'sharedConstant':
      return l10n.t(
        'the constant {0} has another use at {1}',
        doubt.constant,
        `${doubt.use.path}:${doubt.use.line + 1}`,
      );
  }
}

export function describeWarning(warning: RenameWarning, l10n: Localizer): string {
  switch (warning.kind) {
    case 'built':
      return l10n.t('The code builds the name {0} from several parts.', warning.name);
    case 'dependent':
      return l10n.t(
        'The topic {0} may change too, because its name is built from {1}.',
        warning.name,
        warning.oldName,
      );
    case 'pattern':
      return l10n.t('A pattern matches {0}, but not {1}.', warning.name, warning.newName);
    case 'unknownTopic':
      return l10n.t('The topic is known only at run time.');
    case 'unsearched':
      return l10n.t('Eddy could not search it.');
    case 'unanalyzed':
      return l10n.t('Eddy could not analyze all of it.');
  }
}
