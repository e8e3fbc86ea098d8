/** Converts a warning about a message to its text and its fix in the Publish form. */
import { isDeepStrictEqual } from 'node:util';
import type { Localizer } from '../../../base/localizer.ts';
import type { ProducerText } from '../../../formats/kafkaFile/producerText.ts';
import { type ShapeWarning, selectTemplate } from '../../../formats/messages/shape/compareShape.ts';
import type { DraftWarning } from './publishProtocol.ts';
import type { Draft } from './publishRequests.ts';

export function localizeWarning(warning: ShapeWarning, draft: Draft, l10n: Localizer): DraftWarning {
  const { field, values, fix } = warning;
  return {
    field,
    message: l10n.t(selectTemplate(warning, 'form'), ...values),
    fix: fix
      ? { label: l10n.t(fix.template, ...fix.values), change: findChange(draft, fix.apply(draft)) }
      : null,
  };
}

/** A removed schema becomes an empty string, because messages to the webview omit undefined properties. */
function findChange(before: ProducerText, after: ProducerText): Partial<Draft> {
  const names = Object.keys(after) as (keyof ProducerText)[];
  const changed = names.filter((name) => !isDeepStrictEqual(before[name] ?? '', after[name] ?? ''));
  return Object.fromEntries(changed.map((name) => [name, after[name] ?? '']));
}
