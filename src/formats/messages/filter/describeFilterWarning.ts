/** The texts of filter warnings, for all front ends and the webview. */
import type { Localizer } from '../../../base/localizer.ts';
import type { EvaluationFailure, FilterWarning, TypedOperand } from './evaluationFailure.ts';
import type { FilterCorrection } from './filter.ts';

/** Describes the problem. The caller adds how to select a format, which differs between the front ends. */
export function describeFilterWarning(warning: FilterWarning, l10n: Localizer): string {
  switch (warning.kind) {
    case 'timeAsText': {
      const problem = l10n.t('"{0}" and "{1}" are compared as text, not as times', ...warning.times);
      if (warning.suggestion !== undefined) return appendSuggestion(problem, warning.suggestion, l10n);
      return l10n.t('{0}. Write both in the same notation.', problem);
    }
    case 'binary':
      return l10n.t('Cannot filter by {0} because it is binary data.', warning.part);
    case 'missingField':
      return warning.suggestion === undefined
        ? l10n.t('No message that was read has {0}.', warning.part)
        : l10n.t('No message that was read has {0}. Did you mean {1}?', warning.part, warning.suggestion);
    case 'typeMismatch': {
      const field = describeOperand(warning, l10n);
      const other = describeOperand(warning.other, l10n);
      return warning.suggestion === undefined
        ? l10n.t('{0}, but {1}, so they are never equal.', field, other)
        : l10n.t('{0}, but {1}. Did you mean {2}?', field, other, warning.suggestion);
    }
  }
}

export function describeEvaluationFailure(
  { parts, reason, suggestion, undecoded }: EvaluationFailure,
  l10n: Localizer,
): string {
  if (undecoded?.compression !== undefined)
    return l10n.t('{0} is compressed with {1}', undecoded.side, undecoded.compression);
  if (undecoded !== undefined)
    return l10n.t('{0} is binary, so only its bytes were searched', undecoded.side);
  const text = parts.length === 0 ? reason : parts.map((part) => describeOperand(part, l10n)).join(', ');
  return appendSuggestion(text, suggestion, l10n);
}

export function appendCorrection(
  text: string,
  { suggestion, alternative, needsPlainText }: FilterCorrection,
  l10n: Localizer,
): string {
  const question = appendSuggestion(text, suggestion, l10n);
  if (needsPlainText)
    return l10n.t('{0} If the values are JSON, name a field instead of the whole value.', question);
  if (alternative === undefined) return question;
  return l10n.t('{0} For the message itself instead of a field, use {1}', question, alternative);
}

function appendSuggestion(text: string, suggestion: string | undefined, l10n: Localizer): string {
  return suggestion === undefined ? text : l10n.t('{0}. Did you mean {1}?', text, suggestion);
}

function describeOperand({ part, type }: TypedOperand, l10n: Localizer): string {
  const descriptions = {
    null: l10n.t('{0} is null', part),
    text: l10n.t('{0} is a string', part),
    number: l10n.t('{0} is a number', part),
    bool: l10n.t('{0} is a boolean', part),
    list: l10n.t('{0} is a list', part),
    object: l10n.t('{0} is an object', part),
    time: l10n.t('{0} is a timestamp', part),
  };
  return descriptions[type];
}
