/** The status codes of a streams group, and the error for topics that do not match the topology. */

/** Kafka's status codes in a StreamsGroupHeartbeat response. */
export const statusCodes = {
  staleTopology: 0,
  missingSourceTopics: 1,
  incorrectlyPartitionedTopics: 2,
  missingInternalTopics: 3,
  shutdownApplication: 4,
  assignmentDelayed: 5,
  missingClientTags: 6,
} as const;

/** A problem that blocks task assignment until it is fixed. Members receive it as a status and wait. */
export class TopicProblem extends Error {
  override readonly name = 'TopicProblem';
  readonly status: keyof typeof statusCodes;

  constructor(status: keyof typeof statusCodes, message: string) {
    super(message);
    this.status = status;
  }
}
