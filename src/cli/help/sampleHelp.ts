/** The help of the `sample` command. */
import { apicurioIdHelp, type CommandHelp, connectionOptions } from './commandHelp.ts';

export const sampleHelp: CommandHelp = {
  summary: "print a test message that fits a topic's listeners",
  usage: '[options] TOPIC',
  text: `Prints one message as a line of JSON for "eddy publish". It comes from the block kept-TOPIC in
test-messages.kafka, its schema file in .eddy/schemas.json, or the type of a listener or a publisher.
The message has the key and the headers that the listeners require. Its source goes to standard error.

  --list                    print the names of the topic's message types, one per line
  --type NAME               use this message type, test message or PRODUCER block
  --from-cluster            also use the topic's recent messages; without it, no cluster is needed
  --workspace DIR           read the code and the schemas of this folder; default: the current folder
${connectionOptions}
  --schema-registry URL     the registry with the schemas of the topic
${apicurioIdHelp}

If the type is unknown, the value is {}.`,
  examples: ['orders', 'orders --list', 'orders | eddy publish orders'],
};
