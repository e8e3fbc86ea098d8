/** The user's actions that all views share. Each action updates the state and notifies the host. */

import * as l10n from '@vscode/l10n';
import type { DashboardViewId } from '../../src/views/dashboard/dashboardProtocol.ts';
import type { ButtonOptions } from '../controls/controls.ts';
import type { EmptyStateOptions } from '../controls/emptyState.ts';
import { post } from '../page/host.ts';
import * as state from './state.ts';

export function openView(view: DashboardViewId): void {
  state.view.value = view;
  post({ type: 'openView', view });
}

export function selectCluster(id: string): void {
  post({ type: 'selectCluster', id });
}

/** Returns the button that starts the cluster, or undefined if the host cannot start one. */
export function getStartAction(): EmptyStateOptions['action'] {
  if (!state.hostCan('editorCommands')) return undefined;
  return { label: l10n.t('Start cluster'), icon: 'play', onPress: () => post({ type: 'startCluster' }) };
}

/** Returns the button for an error or a denial. It reloads all views. */
export function getRetryAction(): ButtonOptions {
  return { label: l10n.t('Try again'), onPress: () => post({ type: 'retry' }) };
}

export function dismissError(): void {
  post({ type: 'dismissError' });
}
