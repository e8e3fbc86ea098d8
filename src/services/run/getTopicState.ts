/** Shares the evidence of each topic between the blocks of a run. */
import { TopicEncoders } from '../../client/produce/encoding/topicEncoders.ts';
import { TopicComparison } from '../../client/produce/stages/topicComparison.ts';
import { withRemedies } from './listBlockOptions.ts';
import type { PublishContext } from './publishBlock.ts';

/** A file run or a schedule has one context. */
const topicsByContext = new WeakMap<PublishContext, Map<string, TopicState>>();

/** The blocks of a context read the evidence of each topic once. */
interface TopicState {
  readonly encoders: TopicEncoders;
  readonly comparison: TopicComparison;
  /** The warnings of `encoders` that no block has reported yet. */
  readonly warnings: string[];
}

export function getTopicState(topic: string, context: PublishContext): TopicState {
  const byTopic = topicsByContext.get(context) ?? new Map<string, TopicState>();
  const known = byTopic.get(topic);
  if (known !== undefined) return known;
  const warnings: string[] = [];
  const evidence = context.sendSettings?.evidence;
  const encoders = new TopicEncoders({
    ...context,
    topic,
    evidence,
    onWarning: (text, remedies) => warnings.push(withRemedies(text, remedies, context)),
  });
  const state = {
    encoders,
    comparison: new TopicComparison({ ...context, topic, place: 'block' }, evidence),
    warnings,
  };
  topicsByContext.set(context, byTopic.set(topic, state));
  return state;
}
