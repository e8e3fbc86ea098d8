/** The invalid input of the form's count fields. It stays visible, because `1.5` without its point is 15. */
import * as l10n from '@vscode/l10n';
import { pageLifetime } from '../page/lifetime.ts';

type CountField = 'copies' | 'stopAfter';

const invalid = pageLifetime.variable<{ readonly [Field in CountField]?: string | undefined }>({});

/** Returns the count, clamped between 1 and `max`. Returns null if the text is empty or invalid. */
export function recordTypedCount(field: CountField, text: string, max: number): number | null {
  const isValid = /^\s*\d*\s*$/.test(text);
  invalid.value = { ...invalid.value, [field]: isValid ? undefined : text };
  return isValid && text.trim() !== '' ? Math.max(1, Math.min(max, Number(text))) : null;
}

export function getCountText(field: CountField, count: number | null): string {
  return invalid.value[field] ?? String(count ?? '');
}

export function findTypedCountProblem(isScheduled: boolean): string | undefined {
  const { copies, stopAfter } = invalid.value;
  const text = isScheduled ? (copies ?? stopAfter) : copies;
  return text && l10n.t('"{0}" is not a count. Enter a whole number, using only digits.', text);
}
