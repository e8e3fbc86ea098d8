/** The prompt and the localized texts of a trace in the Messages view. */

import { describeTraceGaps } from '../../../../client/trace/describeTraceGaps.ts';
import type { HostDialogs } from '../../host/dashboardHost.ts';
import type { TraceDialogs } from '../trace/messageTrace.ts';

export function createTraceDialogs(host: HostDialogs): TraceDialogs {
  const { l10n } = host;
  return {
    pickField(fields, purpose) {
      const items = fields.map((field) => ({ label: field.label, description: field.value, value: field }));
      const texts = {
        trace: { title: l10n.t('Trace'), placeholder: l10n.t('Select the value to find in all topics') },
        filter: { title: l10n.t('Filter messages'), placeholder: l10n.t('Select the value to filter by') },
      };
      return host.pick(items, { ...texts[purpose], matchOnDescription: true });
    },
    describeGaps: (gaps) => describeTraceGaps(gaps, l10n),
  };
}
