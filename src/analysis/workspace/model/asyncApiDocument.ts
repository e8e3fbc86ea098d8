/**
 * Exports the topic map as an AsyncAPI 3 document in YAML. It has a channel for each topic, and an operation
 * for each service that sends or receives. Message schemas and servers are omitted because the scan does not
 * find them.
 */
import type { ServiceTopic } from './topicMap.ts';

/**
 * The channel for topics whose names are unknown. No real topic can have this name, because it contains
 * parentheses.
 */
const unknownChannel = '(unknown)';

export function formatAsyncApi(title: string, topics: readonly ServiceTopic[]): string {
  const channels = topics.flatMap(channelLines);
  const operations = topics.flatMap(({ name, writers, readers }) => [
    ...writers.flatMap((service) => operationLines(service, 'send', name || unknownChannel)),
    ...readers.flatMap((service) => operationLines(service, 'receive', name || unknownChannel)),
  ]);
  const lines = [
    'asyncapi: 3.0.0',
    'info:',
    `  title: ${yamlString(title)}`,
    '  version: 1.0.0',
    '  description: Kafka topics, and the services that send to them and receive from them.',
    ...formatSection('channels', channels),
    ...formatSection('operations', operations),
  ];
  return lines.map((line) => `${line}\n`).join('');
}

function channelLines({ name, unknownDirection }: ServiceTopic): readonly string[] {
  if (name === '') {
    // AsyncAPI defines a null address as unknown.
    const description = 'Topics whose names are set at run time, or could not be determined.';
    return [`  ${yamlString(unknownChannel)}:`, '    address: null', `    description: ${description}`];
  }
  const lines = [`  ${yamlString(name)}:`, `    address: ${yamlString(name)}`];
  if (unknownDirection.length === 0) return lines;
  // An AsyncAPI operation must either send or receive. Services with an unknown direction are therefore
  // listed on the channel instead.
  return [
    ...lines,
    `    description: ${yamlString(`Used by ${unknownDirection.join(', ')}. The direction is unknown.`)}`,
    `    x-unknown-direction: [${unknownDirection.map(yamlString).join(', ')}]`,
  ];
}

function operationLines(service: string, action: 'send' | 'receive', topic: string): readonly string[] {
  return [
    `  ${yamlString(`${service}.${action}.${topic}`)}:`,
    `    action: ${action}`,
    '    channel:',
    `      $ref: ${yamlString(`#/channels/${topic}`)}`,
    '    tags:',
    `      - name: ${yamlString(service)}`,
  ];
}

function formatSection(name: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [`${name}: {}`] : [`${name}:`, ...lines];
}

/**
 * Quotes a string if YAML could otherwise parse it as another type, such as a boolean. It uses JSON quoting,
 * which is valid YAML.
 */
function yamlString(text: string): string {
  const isPlain = /^[a-z][\w.-]*$/i.test(text) && !/^(?:true|false|null|yes|no|on|off|y|n)$/i.test(text);
  return isPlain ? text : JSON.stringify(text);
}
