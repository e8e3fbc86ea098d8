/** Settings that make a framework read or write a topic without any call in the program. */
import type { NameOccurrence, TopicRole } from '../recogniserResult.ts';

const rolesByKey: readonly (readonly [path: RegExp, role: TopicRole])[] = [
  [/^mp\.messaging\.incoming\.[^.]+\.topics?$/, 'reads'],
  [/^mp\.messaging\.incoming\.[^.]+\.(?:dead-letter-queue\.topic|delayed-retry-topic\.topics)$/, 'writes'],
  [/^mp\.messaging\.outgoing\.[^.]+\.topic$/, 'writes'],
  [/^spring\.cloud\.stream\.kafka\..*dlq-?name$/i, 'writes'],
];

/**
 * Returns whether a setting makes the service read or write its topic.
 * @param isReadByProgram true if the code also reads this key. The code may then pass Spring's default topic
 * to a listener, so the direction is unknown.
 */
export function getSettingRole(path: string, isReadByProgram: boolean): TopicRole | undefined {
  if (/^spring\.kafka\.template\.default-?topic$/i.test(path)) return isReadByProgram ? undefined : 'writes';
  return rolesByKey.find(([pattern]) => pattern.test(path))?.[1];
}

/**
 * Returns true if a file configures the service that it belongs to. Deployment files and the files of a
 * configuration server configure other services. Their reads and writes would be attributed to the wrong
 * service.
 */
export function isOwnConfiguration(path: string): boolean {
  return (
    /(?:^|(?:^|\/)resources\/(?:config\/|META-INF\/)?)(?:application|bootstrap|microprofile-config)[\w.-]*$|(?:^|\/)resources\/[^/]+$/.test(
      path,
    ) && !/-tests?\.\w+$/.test(path)
  );
}

export function withoutRole({ role: _, ...name }: NameOccurrence): NameOccurrence {
  return name;
}
