/**
 * Exports the topic map as a Mermaid flowchart that leads from the producing services through the topics to
 * the consuming services.
 */
import type { ServiceTopic } from './topicMap.ts';

/** Omits the topics that no service uses. Dotted lines show an unknown direction or an unknown topic. */
export function formatMermaidDiagram(topics: readonly ServiceTopic[]): string {
  const servicesUsing = (topic: ServiceTopic) => [
    ...topic.writers,
    ...topic.readers,
    ...topic.unknownDirection,
  ];
  const drawnTopics = topics.filter((topic) => topic.name !== '' && servicesUsing(topic).length > 0);
  const unknownTopic = topics.find(({ name }) => name === '');
  const services = [...new Set(topics.flatMap(servicesUsing))].sort();
  const nodeId = (service: string) => `service${services.indexOf(service) + 1}`;
  // Each use gets its own node. A shared node would show a flow between unrelated services.
  const unknownNode = (id: string) => `${id}(["unknown topic"])`;
  const lines = [
    'flowchart LR',
    ...services.map((service) => `  ${nodeId(service)}[${quoteLabel(service)}]`),
    ...drawnTopics.map(({ name }, index) => `  topic${index + 1}([${quoteLabel(name)}])`),
    ...drawnTopics.flatMap(({ writers, readers, unknownDirection }, index) => [
      ...writers.map((service) => `  ${nodeId(service)} --> topic${index + 1}`),
      ...readers.map((service) => `  topic${index + 1} --> ${nodeId(service)}`),
      ...unknownDirection.map((service) => `  ${nodeId(service)} -.-|direction unknown| topic${index + 1}`),
    ]),
    ...(unknownTopic?.writers ?? []).map(nodeId).map((id) => `  ${id} -.-> ${unknownNode(`${id}out`)}`),
    ...(unknownTopic?.readers ?? []).map(nodeId).map((id) => `  ${unknownNode(`${id}in`)} -.-> ${id}`),
  ];
  return lines.map((line) => `${line}\n`).join('');
}

/** Quotes a label, and replaces characters that are special in Mermaid or HTML with numeric entities. */
function quoteLabel(text: string): string {
  return `"${text.replace(/["#&<>`\p{Cc}]/gu, (character) => `#${character.charCodeAt(0)};`)}"`;
}
