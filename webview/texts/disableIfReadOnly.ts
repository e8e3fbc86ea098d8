/** Disables a control that writes to the cluster, while the cluster is read-only. */
import * as l10n from '@vscode/l10n';
import type { ButtonOptions } from '../controls/controls.ts';
import { isReadOnly } from '../state/state.ts';
import { describeReadOnly } from './describeReadOnly.ts';

/** The control stays in place, and its tooltip has the reason. */
export function disableIfReadOnly(options: ButtonOptions): ButtonOptions {
  if (!isReadOnly.value) return options;
  return { ...options, disabled: true, tooltip: describeReadOnly(l10n.t('The cluster is read-only.')) };
}
