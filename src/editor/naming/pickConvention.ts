/**
 * Lets the user choose between the convention that the existing names follow and the one from the settings.
 */
import * as vscode from 'vscode';
import { getVerdict } from '../../formats/naming/check.ts';
import type { NameContext, NamingConvention } from '../../formats/naming/convention.ts';
import { setConvention } from '../../formats/naming/setConvention.ts';
import { minCoveredNames, suggestConvention } from '../../formats/naming/suggestConvention.ts';
import { formatTeamConfig } from '../../formats/naming/teamConfig.ts';
import { pick } from '../common/quickInputs.ts';
import { showNotice } from '../common/showNotice.ts';

/**
 * Returns the text of a new `.eddy/naming.json`, or undefined if the user cancels. The user is only prompted
 * if there is a proposal that differs from `current`.
 */
export async function pickConvention(
  occurrences: Parameters<typeof suggestConvention>[0],
  current: NamingConvention,
  contextOf: (name: string) => NameContext,
): Promise<string | undefined> {
  const text = formatTeamConfig(current);
  const { names, proposal } = suggestConvention(occurrences, current, contextOf);
  const currentCount = names.filter(
    (name) => getVerdict(name, current, contextOf(name)) === 'conforming',
  ).length;
  if (proposal === undefined && names.length >= minCoveredNames && currentCount <= names.length / 2) {
    void showNotice(
      'info',
      vscode.l10n.t('The existing topic names have no common convention. Eddy uses {0}.', current.template),
    );
  }
  if (proposal === undefined || proposal.keys.template === current.template) return text;
  const describeCoverage = (count: number) => vscode.l10n.t('Matches {0} of {1} names', count, names.length);
  return await pick(
    [
      {
        label: proposal.style ?? proposal.keys.template,
        description: describeCoverage(proposal.covered.length),
        detail: vscode.l10n.t(
          'Suggested from existing names, such as {0}',
          proposal.covered.slice(0, 2).join(', '),
        ),
        value: setConvention(text, proposal.keys),
      },
      {
        label: current.template,
        description: describeCoverage(currentCount),
        detail: vscode.l10n.t('From your settings'),
        value: text,
      },
    ],
    { placeholder: vscode.l10n.t('Select the naming convention for new topics') },
  );
}
