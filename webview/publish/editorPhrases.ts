/** The localized texts of the value editor, including those for screen readers. */
import * as l10n from '@vscode/l10n';

/** The keys are CodeMirror's own texts. It replaces `$` with a number. */
export type EditorPhrases = Readonly<Record<string, string>>;

export function getEditorPhrases(): EditorPhrases {
  return {
    Find: l10n.t('Find'),
    Replace: l10n.t('Replace'),
    next: l10n.t('Next match'),
    previous: l10n.t('Previous match'),
    'match case': l10n.t('Match case'),
    regexp: l10n.t('Regular expression'),
    'by word': l10n.t('Whole word'),
    replace: l10n.t('Replace'),
    'replace all': l10n.t('Replace all'),
    close: l10n.t('Close'),
    'current match': l10n.t('Current match'),
    'on line': l10n.t('on line'),
    'replaced $ matches': l10n.t('Replaced matches: {0}', '$'),
    'replaced match on line $': l10n.t('Replaced the match on line {0}', '$'),
    'Go to line': l10n.t('Go to line'),
    go: l10n.t('Go to line'),
    Completions: l10n.t('Suggestions'),
    'Control character': l10n.t('Control character'),
    'Selection deleted': l10n.t('Selection deleted'),
    'Fold line': l10n.t('Fold'),
    'Unfold line': l10n.t('Unfold'),
    unfold: l10n.t('Unfold'),
    'folded code': l10n.t('Folded lines'),
    'Folded lines': l10n.t('Folded lines'),
    'Unfolded lines': l10n.t('Unfolded lines'),
    to: l10n.t('to line'),
    'Invalid JSON': l10n.t('Invalid JSON. You can still publish it.'),
  };
}
