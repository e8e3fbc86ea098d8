/** The option `--read-only` and its environment variable. */
import { UsageError } from '../../base/errors.ts';

export interface ReadOnlyArguments {
  readonly 'read-only'?: boolean | undefined;
}

/**
 * Returns the error message for a rejected change, or undefined if changes are allowed.
 * @throws {UsageError} for an unknown value of the variable, because a typo must not allow changes
 */
export function findReadOnlyReason(values: ReadOnlyArguments, environment = process.env): string | undefined {
  const variable = environment.EDDY_READ_ONLY?.trim() ?? '';
  if (/^(?:1|true)$/i.test(variable))
    return 'The connection is read-only. To allow changes, unset EDDY_READ_ONLY.';
  if (!/^(?:0|false)?$/i.test(variable)) throw new UsageError('EDDY_READ_ONLY: expected 1 or 0');
  return values['read-only']
    ? 'The connection is read-only. To allow changes, remove --read-only.'
    : undefined;
}
