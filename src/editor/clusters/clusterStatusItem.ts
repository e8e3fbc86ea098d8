/** The status bar item of the selected cluster. */
import * as vscode from 'vscode';
import {
  remoteStatusBarView,
  type StatusBarView,
  statusBarView,
} from '../../services/clusters/embedded/clusterStatus.ts';
import { setStatusText } from '../common/showNotice.ts';
import type { ClusterAccess } from './clusterAccess.ts';

export function createClusterStatusItem(clusters: ClusterAccess): vscode.Disposable {
  const item = vscode.window.createStatusBarItem('eddy.cluster', vscode.StatusBarAlignment.Left);
  item.name = vscode.l10n.t('Eddy: Kafka cluster');
  item.command = 'eddy.cluster.menu';
  const show = (view: StatusBarView): void => {
    setStatusText(item, view.text);
    item.tooltip = view.tooltip;
    item.accessibilityInformation = { label: view.tooltip };
    item.backgroundColor =
      view.severity === 'none'
        ? undefined
        : new vscode.ThemeColor(`statusBarItem.${view.severity}Background`);
  };
  const showCurrent = (): void =>
    show(
      clusters.remote === undefined
        ? statusBarView(clusters.local.status, vscode.l10n)
        : remoteStatusBarView(clusters.remote, vscode.l10n),
    );
  showCurrent();
  const listener = clusters.onDidChangeStatus(showCurrent);
  item.show();
  return vscode.Disposable.from(item, listener);
}
