/** Names the format that a key or value was decoded with. */
import * as l10n from '@vscode/l10n';
import type { FormatLabel } from '../../src/views/dashboard/dashboardProtocol.ts';

/** Returns a text such as `long, detected`. */
export function formatLabelText({ name, isDetected }: FormatLabel): string {
  return isDetected ? l10n.t('{0}, detected', name) : name;
}
