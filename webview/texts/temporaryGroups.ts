/** The one row that the stopped temporary groups take in a picker or a list. */
import * as l10n from '@vscode/l10n';
import { html, nothing, type TemplateResult } from 'lit-html';
import { describeTemporaryGroups } from '../../src/cluster/diagnosis/progress/describeProgress.ts';
import type { OptionFold } from '../controls/combobox.ts';
import { linkButton } from '../controls/controls.ts';
import { sectionToggle } from '../controls/sectionToggle.ts';
import { post } from '../page/host.ts';
import { cluster } from '../state/state.ts';
import { disableIfReadOnly } from './disableIfReadOnly.ts';

export function foldGroupOptions(groupIds: readonly string[], selected: string): OptionFold | undefined {
  const temporary = new Set(cluster.value.temporaryGroups);
  const options = new Set(groupIds.filter((groupId) => groupId !== selected && temporary.has(groupId)));
  if (options.size === 0) return undefined;
  return { label: describeTemporaryGroups(options.size, l10n), options };
}

/** The caller renders the groups while `isExpanded` is true. */
export function renderTemporaryGroups(
  groupIds: readonly string[],
  isExpanded: { value: boolean },
): TemplateResult | typeof nothing {
  if (groupIds.length === 0) return nothing;
  const onPress = (): void => post({ type: 'deleteTemporaryGroups', groupIds: [...groupIds] });
  return html`<div class="temporary-groups">
    ${sectionToggle(describeTemporaryGroups(groupIds.length, l10n), isExpanded)}
    ${linkButton(disableIfReadOnly({ label: l10n.t('Delete…'), onPress }))}
  </div>`;
}
