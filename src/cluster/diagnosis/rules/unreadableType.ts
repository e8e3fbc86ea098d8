/**
 * Reports a stalled Spring listener whose next message names a type that its JSON deserializer rejects. The
 * rule needs the service's code, so it does not run in a cluster. `project/workspaceFindingsReader.ts` runs
 * it. Spring looks the header up in the type mapping. Otherwise, the header must name a class that is in a
 * trusted package and can be loaded. A default type is used only for messages without the header.
 */
import { getPackageName } from '../../../base/settings/springTypeSettings.ts';
import { typeHeader } from '../consumers/outlier.ts';
import type { Rule } from '../rule.ts';

export interface UnreadableType {
  /** The header's value. The reader has fetched it with the user's own permissions. */
  readonly typeId: string;
  readonly reason: 'untrusted' | 'missing';
  readonly service: string;
  /** The service's own class with the same simple name. It equals `typeId` if the service has that class. */
  readonly localClass: string | undefined;
}

const propertyPrefix = 'spring.kafka.consumer.properties.spring.json';

export const unreadableType: Omit<Rule<UnreadableType>, 'createCheck' | 'needsActivity'> = {
  id: 'unreadable-type',
  description: 'A Spring listener cannot read a message, because it rejects the type in its header.',
  severity: 'error',
  explain({ subject, evidence }, l10n) {
    const { groupId = '', topic = '', partition = 0, offset = 0 } = subject;
    const { typeId, reason, service, localClass } = evidence;
    const message = [
      l10n.t(
        'Group {0} cannot read {1}, partition {2}, offset {3}. Its {4} header is {5}.',
        groupId,
        topic,
        partition,
        offset,
        typeHeader,
        typeId,
      ),
      reason === 'missing'
        ? l10n.t('{0} has no such class, and no mapping for it.', service)
        : l10n.t('{0} has no mapping for it, and does not trust its package.', service),
    ].join(' ');
    const [value, property] =
      localClass === typeId
        ? [getPackageName(typeId), 'trusted.packages']
        : [`${typeId}:${localClass ?? 'CLASS'}`, 'type.mapping'];
    const fix = l10n.t(
      'Add {0} to {1}, and restart the service. Until then, the listener fails on this message in a loop.',
      value,
      `${propertyPrefix}.${property}`,
    );
    return { label: l10n.t('cannot read a message type'), message, fix };
  },
};
