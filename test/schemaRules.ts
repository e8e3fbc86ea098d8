/** The rule that one function chooses a topic's schema. A second place would use another order of evidence. */
import { withoutComments } from './tidyRules.ts';

const encoding = 'src/client/produce/encoding';

/** The files that may use each name. */
const usersByName: Readonly<Record<string, readonly string[]>> = {
  chooseSchema: ['src/formats/messages/chooseSchema.ts', `${encoding}/topicEncoders.ts`],
  // `--value-message` alone selects the topic's subject.
  topicSchemaRequest: [`${encoding}/topicEncoders.ts`, `${encoding}/selectedEncoder.ts`],
};

/** An empty origin requests the topic's subject. These files parse a format that has no schema of its own. */
const emptyOriginUsers = ['src/formats/kafkaFile/schemaFormat.ts', `${encoding}/topicEncoders.ts`];

export function findSchemaChoices(path: string, text: string): readonly string[] {
  const code = withoutComments(text);
  const names = Object.keys(usersByName).filter(
    (name) => !usersByName[name]?.includes(path) && new RegExp(`import \\{[^}]*\\b${name}\\b`).test(code),
  );
  if (!emptyOriginUsers.includes(path) && code.includes("parseSchemaOrigin('')"))
    names.push('an empty origin');
  return names.map((name) => `${path} uses ${name}, but must get the topic's schema from TopicEncoders`);
}
