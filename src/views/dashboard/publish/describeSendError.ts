/** Converts the error of a send to the plain data that the dashboard displays. */
import type { KafkaError } from '../../../client/errors.ts';
import { countInDoubt, listFailedPartitions } from '../../../client/produce/send/sendError.ts';
import type { PublishError } from './publishProtocol.ts';

export function describeSendError(error: KafkaError): PublishError {
  const { name, message, retriable } = error;
  let described: PublishError = { name, message, retriable };
  const possiblyStored = countInDoubt(error);
  if (possiblyStored > 0) described = { ...described, possiblyStored };
  const failedPartitions = listFailedPartitions(error);
  if (failedPartitions.length > 0) described = { ...described, failedPartitions };
  return described;
}
