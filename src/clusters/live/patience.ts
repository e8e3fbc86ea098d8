/**
 * What is shown is taken to be current: an answer that takes too long is a failure to tell, long before its
 * request is given up.
 */
import { type KafkaError, localError } from '../../client/errors.ts';

const patience = 5_000;

/** @param onSilence called when there is no answer yet, once; the answer may still come */
export async function withPatience<Answer>(
  asking: Promise<Answer>,
  onSilence: (error: KafkaError) => void,
  milliseconds = patience,
): Promise<Answer> {
  const timer = setTimeout(
    () => onSilence(localError('NETWORK', `The cluster has not answered for ${milliseconds / 1_000} s.`)),
    milliseconds,
  );
  try {
    return await asking;
  } finally {
    clearTimeout(timer);
  }
}
