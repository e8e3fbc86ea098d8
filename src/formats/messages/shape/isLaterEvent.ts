/** Recognises the events and commands that need an existing entity, such as a cancellation. */

/** The name of an event or a command, such as `OrderShipped`, `order.paid` or `ShipOrderCommand`. */
const actionNames = /(?:ed|[Pp]aid|[Ss]ent|[Ss]old|Command)(?![a-z])|(?:ED|PAID|SENT|SOLD)(?![A-Z])/;
/** The actions that introduce a new ID. */
const creationWords = /creat|(?<!re)(?:place|new)|regist|submit|open|start|initiat|request|receiv/i;
/** These words in a topic's name only resemble an action. */
const topicWords =
  /feed|seed|speed|consent|shared|unified|compacted|partitioned|keyed|embedded|marketplace/gi;
/** Each message in these topics has a new ID too: a stage of a pipeline, or another word for a creation. */
const newIdTopics =
  /enriched|filtered|parsed|normali[sz]ed|transformed|signed.?up|added(?!.?to)|uploaded|inserted/gi;

/** The topic's name applies only to a message without a type. */
export function isLaterEvent(typeName: string | undefined, topic: string): boolean {
  const name = typeName ?? topic.replace(topicWords, '').replace(newIdTopics, '');
  return actionNames.test(name) && !creationWords.test(name);
}
