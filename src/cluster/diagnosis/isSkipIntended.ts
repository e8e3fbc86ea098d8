/** Recognizes the groups and topics for which a start at the end is normal. */
import { isGeneratedGroupId } from './isGeneratedGroupId.ts';

/** The old messages of a reply topic belong to earlier requests. NestJS names it `TOPIC.reply`. */
const replyTopic = /[._-]repl(?:y|ies)$/i;

export function isSkipIntended(groupId: string, topic: string): boolean {
  return isGeneratedGroupId(groupId) || replyTopic.test(topic);
}
