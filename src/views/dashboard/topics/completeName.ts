/** Prompts the user to complete a suggested name. Its placeholders are selected one after another. */

import { findPlaceholder } from '../../../formats/naming/validity.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';
import { promptText, type StepHeader, type StepResult } from '../host/wizard.ts';

/** @param validate Returns an error message if the completed name is not allowed. */
export function completeName(
  host: HostDialogs,
  name: string,
  position: StepHeader,
  validate: (name: string) => string | undefined,
): Promise<StepResult<string>> {
  const prompt = host.l10n.t('Replace the text in angle brackets.');
  return promptText(host, { prompt, value: name, findPlaceholder, validate }, position);
}
