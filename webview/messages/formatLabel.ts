/** Names the format that a key or value was decoded with. */
import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { DashboardStrings, FormatLabel } from '../../src/dashboard/dashboardProtocol.ts';

/** Returns a text such as `long, detected`. */
export function formatLabelText({ name, isDetected }: FormatLabel, strings: DashboardStrings): string {
  return isDetected ? fillPlaceholders(strings.detectedFormat, name) : name;
}
