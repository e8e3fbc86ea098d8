/** Decides whether Spring Boot's own consumer, which only the settings configure, serves a listener. */
import { listValues } from './annotations.ts';
import { type JvmClass, listClasses, listMethods } from './jvmClass.ts';

/** The names and strings with which code replaces or configures the deserializer. Also a prefilter. */
export const consumerSetupPattern =
  /ConsumerFactory|JsonDeserializer|VALUE_DESERIALIZER|value\.deserializer|spring\.json\.|PropertySources?\b/;
const tokenTypes = ['identifier', 'type_identifier', 'string_literal', 'multiline_string_literal'];

export function configuresConsumer(file: JvmClass): boolean {
  return file.node.descendants(tokenTypes).some(({ text }) => consumerSetupPattern.test(text));
}

/** Returns true if the file has a `@KafkaListener`, and none that selects another container factory. */
export function hasOnlyDefaultListeners(file: JvmClass): boolean {
  const listeners = [...listClasses(file), ...listMethods(file)]
    .flatMap(({ annotations }) => annotations)
    .filter(({ name }) => name === 'KafkaListener');
  const factories = listeners.flatMap((listener) => listValues(listener, 'containerFactory'));
  return listeners.length > 0 && factories.every(({ text }) => text === '"kafkaListenerContainerFactory"');
}
